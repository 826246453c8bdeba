package simulate

// Counts say what a run went through, so that a quiet one is seen.
type Counts struct {
	Saved     int `json:"saved"`  // Changes that people were told are saved
	Held      int `json:"held"`   // told to be held by the county
	Frames    int `json:"frames"` // that reached a leader
	Pulls     int `json:"pulls"`
	Elections int `json:"elections"`
	Crashes   int `json:"crashes"` // of stations and nodes
	Lost      int `json:"lost"`    // saved Changes that a disk forgot before they left
	Forks     int `json:"forks"`
	Heals     int `json:"heals"` // differences that were located
	Images    int `json:"images"`
	Conflicts int `json:"conflicts"`
	Slots     int `json:"slots"` // each with a schedule of its own: granted, sold, returned, taken
	Sold      int `json:"sold"`
	Photos    int `json:"photos"`    // held by the county
	Waited    int `json:"waited"`    // for something that the county could not take
	Burnt     int `json:"burnt"`     // counties that lost every node and came back from a backup
	Raised    int `json:"raised"`    // that write what only the later release understands
	Separated int `json:"separated"` // records whose ID collided

	Rollbacks     int `json:"rollbacks"`     // of all nodes to older disk images
	NodeRollbacks int `json:"nodeRollbacks"` // of one, which loses nothing
	Epochs        int `json:"epochs"`        // that began while the county ran
	Commands      int `json:"commands"`      // those of them that needed the operator
	Unmounts      int `json:"unmounts"`      // starts of a station without its data disk
	Overtakes     int `json:"overtakes"`     // alarms that were sent ahead of their journals
}

// Add sums up.
func (c *Counts) Add(d Counts) {
	c.Saved, c.Held, c.Frames, c.Pulls = c.Saved+d.Saved, c.Held+d.Held, c.Frames+d.Frames, c.Pulls+d.Pulls
	c.Elections, c.Crashes, c.Lost, c.Forks = c.Elections+d.Elections, c.Crashes+d.Crashes, c.Lost+d.Lost, c.Forks+d.Forks
	c.Heals, c.Images, c.Conflicts = c.Heals+d.Heals, c.Images+d.Images, c.Conflicts+d.Conflicts
	c.Slots, c.Sold, c.Photos, c.Waited = c.Slots+d.Slots, c.Sold+d.Sold, c.Photos+d.Photos, c.Waited+d.Waited
	c.Burnt, c.Raised, c.Separated = c.Burnt+d.Burnt, c.Raised+d.Raised, c.Separated+d.Separated
	c.Rollbacks, c.NodeRollbacks = c.Rollbacks+d.Rollbacks, c.NodeRollbacks+d.NodeRollbacks
	c.Epochs, c.Commands, c.Unmounts = c.Epochs+d.Epochs, c.Commands+d.Commands, c.Unmounts+d.Unmounts
	c.Overtakes += d.Overtakes
}
