package copies

// SetDailyListing lowers the number of copies that are listed a day.
func (c *Copies) SetDailyListing(n int) { c.listing = n }
