package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"xiangyi/cmd/bench/desk"
	"xiangyi/cmd/sandbox/sample"
)

// minDeskCases are one visit to warm up, one of the long-term patient and one of another.
const minDeskCases = 3

// deskDay measures a working day at the desks. With STATION, that program takes the same cases in turns.
func deskDay(r *run) error {
	o, err := r.deskOptions()
	if err != nil {
		return err
	}
	if err := r.build("station", "cloud"); err != nil {
		return err
	}
	o.Hashing = time.Duration(passwordHashMS() * float64(time.Millisecond))
	results, err := desk.Run(r.ctx, o)
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "desk.day", Metric: "hashing_ms", Value: o.Hashing.Seconds() * 1000, Unit: "ms"})
	r.emitGrowth(&results[0].Village, &results[0].Young)
	ours, theirs := deskFigures(&results[0]), deskFigures(&results[len(results)-1])
	for i, f := range ours {
		if compared := len(results) > 1 && theirs[i].Value > 0; compared {
			f.Ratio, f.RatioTo = f.Value/theirs[i].Value, fmt.Sprintf("STATION's %.4g", theirs[i].Value)
		}
		r.emit(f)
		if f.Metric == "cpu_ms" && f.RatioTo != "" {
			r.emit(Figure{Bench: f.Bench, Metric: "cpu_ratio", Value: f.Ratio})
		}
	}
	return nil
}

func (r *run) deskOptions() (desk.Options, error) {
	o := desk.Options{
		Dir:      r.dir,
		Cloud:    filepath.Join(r.dir, "cloud"),
		Stations: []string{filepath.Join(r.dir, "station")},
		Size:     sample.DeskSize{Residents: 1500, Regulars: 200, Days: 3 * 365, VisitsADay: sized(r, 1, 1, 10), RefillYears: 10, Cases: 31},
		Pages:    sized(r, 2, 20, 20),
		Rest:     sized(r, time.Second, 10*time.Second, time.Minute),
		Progress: os.Stderr,
		Memory: func(pid int) (float64, error) {
			all, _, err := residentMB(pid)
			return all, err
		},
	}
	if r.small {
		o.Size = sample.DeskSize{Residents: 30, Regulars: 20, Days: 10, VisitsADay: 1, RefillYears: 1, Cases: minDeskCases}
	}
	if program := os.Getenv("STATION"); program != "" {
		o.Stations = append(o.Stations, program)
	}
	for name, size := range map[string]*int{"DAYS": &o.Size.Days, "VISITS": &o.Size.VisitsADay, "CASES": &o.Size.Cases} {
		text := os.Getenv(name)
		if text == "" {
			continue
		}
		n, _ := strconv.Atoi(text) // 0 unless it is a number
		if n < 1 {
			return o, fmt.Errorf("%s=%s is no positive number", name, text)
		}
		*size, r.resized = n, true
	}
	if o.Size.Cases < minDeskCases {
		return o, fmt.Errorf("CASES is at least %d", minDeskCases)
	}
	return o, nil
}

// deskFigures has the same metrics in the same order for any program.
func deskFigures(result *desk.Result) []Figure {
	checkIn := result.CheckIn
	return slices.Concat(dayFigures("desk.day", &result.Village), dayFigures("desk.township", &result.Township), []Figure{
		{Bench: "desk.checkin", Metric: "cpu_ms", Value: checkIn.CPU.Seconds() * 1000, Unit: "ms"},
		{Bench: "desk.checkin", Metric: "pages_open", Value: float64(checkIn.Pages)},
		{Bench: "desk.checkin", Metric: "pages_updated", Value: float64(checkIn.Updated)},
	})
}

func dayFigures(bench string, day *desk.Day) (figures []Figure) {
	add := func(metric string, value float64, unit string) {
		figures = append(figures, Figure{Bench: bench, Metric: metric, Value: value, Unit: unit})
	}
	worst := 0.0
	for _, step := range desk.Steps {
		waits, cpu := stepTimes(day, func(s desk.Sample) bool { return s.Step == step })
		p95 := percentile(waits, 0.95)
		worst = max(worst, p95)
		add(string(step)+" cpu_p50_ms", percentile(cpu, 0.5), "ms")
		add(string(step)+" p95_ms", p95, "ms")
	}
	add("worst_p95_ms", worst, "ms")
	add("cpu_ms", day.CPU.Seconds()*1000, "ms")
	add("memory_mb", day.MemoryMB, "MB")
	add("idle_cpu_percent", 100*day.IdleCPU, "%")
	return figures
}

// emitGrowth compares each step's median CPU time at the two villages, for the long-term patient and for the others.
func (r *run) emitGrowth(old, young *desk.Day) {
	worst := 0.0
	for _, patient := range []struct {
		name     string
		longTerm bool
	}{{"regular", false}, {"long-term", true}} {
		for _, step := range desk.Steps {
			match := func(s desk.Sample) bool { return s.Step == step && s.LongTerm == patient.longTerm }
			_, long := stepTimes(old, match)
			_, short := stepTimes(young, match)
			f := Figure{Bench: "desk.growth", Metric: fmt.Sprint(patient.name, " ", step, " cpu_p50_ms"), Unit: "ms"}
			f.Value = percentile(long, 0.5)
			f.Ratio, f.RatioTo = f.Value/percentile(short, 0.5), "a tenth of the history"
			worst = max(worst, f.Ratio)
			r.emit(f)
		}
	}
	r.emit(Figure{Bench: "desk.day", Metric: "growth", Value: worst})
}

func stepTimes(day *desk.Day, match func(desk.Sample) bool) (waits, cpu []time.Duration) {
	for _, s := range day.Samples {
		if match(s) {
			waits, cpu = append(waits, s.Wait), append(cpu, s.CPU)
		}
	}
	return waits, cpu
}
