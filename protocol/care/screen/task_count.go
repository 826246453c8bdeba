package screen

import "strconv"

// MaxTaskCount is the highest number that the header spells out.
const MaxTaskCount = 99

// TaskCount is a number of tasks for Chrome.Tasks.
func TaskCount(n int) string {
	if n > MaxTaskCount {
		return strconv.Itoa(MaxTaskCount) + "+"
	}
	return strconv.Itoa(n)
}
