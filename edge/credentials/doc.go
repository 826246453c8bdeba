// Package credentials is what makes a box a station: its own keys, and what its county gave
// it for a one-time code, in one file that only this box can use. It fetches them, asks
// for the next certificate in time, and asks the county why when it is not let in. It
// knows no records.
package credentials
