package main

import (
	"time"

	"xiangyi/protocol/care"
)

// Times are printed in China time, whatever zone the machine is set to.

func chinaDate(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }

// chinaTime is for a sentence that names the zone itself.
func chinaTime(t time.Time) string { return t.In(care.Zone).Format("2006-01-02 15:04") }

func chinaStamp(t time.Time) string { return t.In(care.Zone).Format("2006-01-02 15:04:05 -07:00") }
