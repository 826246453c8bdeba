package simulate

// Profile says how hard the world is. Weights are in proportion to a station's
// work, which has 220; chances are in a thousand.
type Profile struct {
	Name      string
	Kill      int // weight: processes end
	Partition int // weight: nodes of the county are cut off
	Clock     int // weight: clocks are set
	Clone     int // weight: disks are copied and put back
	Lose      int // weight: disks forget what they had synced
	Full      int // weight: disks fill
	Burn      int // weight: the county loses every node, and comes back from a backup
	Rollback  int // weight: nodes return to older images of their disks
	Unmount   int // weight: a station's data disk goes and returns
	Overtake  int // weight: an alarm is sent ahead of its journal
	Slots     int // of a hundred errands, those about slots alone
	Photos    int // of a hundred others, those that bring a photo
	Lists     int // of a thousand others, those that bring a list too long for the county
	Offline   int // rounds of work that a restored or cloned station does before it reaches the county
	Released  int // chance that a station runs the first release, which keeps its incarnation across starts

	Drop   int // chance that a message is lost, there or back
	Repeat int // chance that it comes twice
	Cut    int // chance that a connection breaks, with all that is under way
	Tear   int // chance that a write ends a process, before, within or after it
	Skew   int // chance that a program that starts is of the other release

	Verdict bool // nodes judge their clocks (node_clock.go)
}

// Profiles are those that there are.
var Profiles = []Profile{
	{Name: "calm", Photos: 6, Drop: 5},
	{Name: "harsh", Photos: 6, Lists: 25, Kill: 12, Partition: 25, Drop: 150, Repeat: 80, Cut: 60, Tear: 4, Skew: 200},
	{Name: "power", Photos: 8, Kill: 40, Partition: 10, Clone: 4, Lose: 10, Drop: 40, Repeat: 20, Cut: 20, Tear: 30, Skew: 60, Released: 400},
	{Name: "clock", Photos: 3, Kill: 10, Partition: 15, Clock: 40, Drop: 40, Cut: 20, Tear: 4, Skew: 60, Burn: 2},
	{Name: "nodeclock", Photos: 3, Kill: 20, Partition: 15, Clock: 40, Drop: 40, Cut: 20, Tear: 4, Verdict: true},
	{Name: "custody", Kill: 8, Partition: 20, Clock: 50, Drop: 100, Repeat: 40, Cut: 40, Tear: 2, Slots: 95, Burn: 2},
	{Name: "disk", Photos: 30, Kill: 10, Partition: 5, Clone: 3, Lose: 6, Full: 40, Drop: 40, Cut: 20, Tear: 15, Released: 400},
	{Name: "burn", Photos: 6, Lists: 25, Kill: 12, Partition: 25, Clone: 4, Lose: 5, Drop: 150, Repeat: 80, Cut: 60, Tear: 4, Skew: 200, Burn: 2, Released: 400},
	{Name: "restore", Kill: 30, Partition: 10, Clone: 25, Offline: 6, Released: 300, Drop: 40, Cut: 20, Tear: 4},
	{Name: "rollback", Kill: 8, Partition: 10, Rollback: 2, Released: 300, Drop: 40, Repeat: 20, Cut: 20, Tear: 2},
	{Name: "unmount", Kill: 8, Partition: 10, Unmount: 15, Drop: 40, Repeat: 20, Cut: 20, Tear: 2},
	{Name: "overtake", Overtake: 80, Kill: 12, Partition: 20, Clone: 3, Lose: 5, Burn: 1, Slots: 10, Drop: 150, Repeat: 40, Cut: 40, Tear: 4},
}

// Named finds one.
func Named(name string) (Profile, bool) {
	for _, p := range Profiles {
		if p.Name == name {
			return p, true
		}
	}
	return Profile{}, false
}
