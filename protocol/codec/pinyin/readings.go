package pinyin

// Readings returns the readings of a character without their tones, the most common first. ü is written v.
func Readings(r rune) []string {
	ways := newSet(maxReadings)
	for _, way := range read(r) {
		ways.add(way)
	}
	return ways.items
}
