package fleet

const (
	// ShortRunway is the number of days from which a forecast is a problem. It leaves time to buy a disk.
	ShortRunway = 180
	// LongRunway is the number of days from which a forecast is only called "over ten years".
	LongRunway = 3650
)

// Runway is a machine's forecast of which resource it uses up first, and when.
type Runway struct {
	Resource string `json:"of"` // a key of runwayFormats
	Days     int    `json:"days"`
}

var runwayFormats = map[string]string{
	"disk":        "按目前的速度，磁盘约 %d 天后用完",
	"descriptors": "按目前的速度，文件描述符约 %d 天后用完",
	"mappings":    "按目前的速度，内存映射数约 %d 天后用完",
}

// runwayText gives a format, and whether it takes the days. The format is empty while there is no forecast.
func runwayText(r *Runway) (text string, days int, counted bool) {
	switch {
	case r != nil && r.Days >= LongRunway:
		return "按目前的速度，磁盘和系统限额十年内够用", 0, false
	case r != nil && runwayFormats[r.Resource] != "":
		return runwayFormats[r.Resource], r.Days, true
	}
	return "", 0, false
}
