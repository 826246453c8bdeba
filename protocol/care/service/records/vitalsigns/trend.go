package vitalsigns

import (
	"cmp"
	"math/big"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// trendEnough is how many readings of good quality charts and averages show.
const trendEnough = 7

// past is an observation of a scan, decoded by the head to go by.
type past struct {
	ID  care.ID
	Obs observation.Observation
	Rec protocol.Record
}

// scan reads the first n observations of a query. It leaves the decoding to current, which compares all heads.
func scan(r protocol.Reader, q protocol.Query, n int) (out []past, _ error) {
	found, _, err := care.First(r, care.As[struct{}](observation.KindObservation), q, n) // the caller asks for the newest n
	for _, f := range found {
		o, err := current(&f.Record)
		if err != nil {
			return nil, err
		}
		out = append(out, past{f.Ref.ID, o, f.Record})
	}
	return out, err
}

// series lists a person's latest readings of a thing that count, oldest first:
// those before a time, or all when it is zero.
func series(r protocol.Reader, person care.ID, w observation.What, before time.Time) ([]past, error) {
	return seriesIn(r, observation.ObservationsByCode, person, w, before)
}

func seriesIn(
	r protocol.Reader, byCode protocol.Query, person care.ID, w observation.What, before time.Time,
) ([]past, error) {
	records, err := care.Names(r, person)
	if err != nil {
		return nil, err
	}
	var out []past
	seen := map[care.ID]bool{}
	for _, code := range w.Codes() {
		good := 0
		q := byCode.Where(string(person), code).Before(before).NewestFirst()
		for rec, err := range care.Every(r, q) {
			if err != nil {
				return nil, err
			}
			o, err := current(&rec)
			if err != nil {
				return nil, err
			}
			if !o.Counts() || !slices.Contains(records, o.Person) {
				continue
			}
			if !seen[rec.Ref.ID] {
				seen[rec.Ref.ID] = true
				out = append(out, past{rec.Ref.ID, o, rec})
			}
			if v := valueFor(&o, []string{code}); v != nil && v.Quality == observation.OK {
				good++
			}
			if good == trendEnough {
				break
			}
		}
	}
	sortByTime(out)
	return out, nil
}

// seriesOf picks a thing's readings that count from a list of the newest first,
// which holds all that a person had measured.
func seriesOf(all []past, w observation.What) []past {
	var picked []*past
	codes := w.Codes()
	for i := range all {
		p := &all[i]
		if p.Obs.Counts() && slices.ContainsFunc(codes, func(code string) bool { return p.Obs.Value(code) != nil }) {
			picked = append(picked, p)
		}
	}
	return sortedCopy(picked, comparePast)
}

// sortedCopy sorts pointers and copies once, since a reading is several hundred bytes.
func sortedCopy(list []*past, compare func(a, b *past) int) []past {
	sorting.SortStableFunc(list, compare)
	out := slices.Grow([]past(nil), len(list))
	for _, p := range list {
		out = append(out, *p)
	}
	return out
}

// enough says that a thing's latest readings leave a chart and an average nothing to look for.
func enough(latest []past, w observation.What) bool {
	for _, code := range w.Codes() {
		good := 0
		for i := range latest {
			if v := valueFor(&latest[i].Obs, []string{code}); v != nil && v.Quality == observation.OK {
				good++
			}
		}
		if good < trendEnough {
			return false
		}
	}
	return true
}

func sortByTime(list []past) { sorting.SortStableFunc(list, compareTime) }

func newestFirst(list []past) []past {
	all := make([]*past, len(list))
	for i := range list {
		all[i] = &list[i]
	}
	return sortedCopy(all, func(a, b *past) int { return comparePast(b, a) })
}

// compareTime orders readings by time, and equal times by arrival.
func compareTime(a, b past) int { return comparePast(&a, &b) }

func comparePast(a, b *past) int {
	return cmp.Or(sortTimeOf(&a.Obs).Compare(sortTimeOf(&b.Obs)), a.Obs.Received.Compare(b.Obs.Received),
		cmp.Compare(a.Rec.Head().HLC, b.Rec.Head().HLC))
}

// sortTimeOf is the arrival of a reading that was sent at once: device clocks count whole seconds, and their estimated
// offset varies from one heartbeat to the next.
func sortTimeOf(o *observation.Observation) time.Time {
	if o.Method == observation.ByInstrument && o.Received.Sub(o.ObservedAt) <= ahead {
		return o.Received
	}
	return o.ObservedAt
}

// trendOf draws a thing. Pressure has two lines, everything else one; what is
// invalid, a demonstration or withdrawn is not drawn.
func trendOf(w observation.What, readings []past) screen.Trend {
	t := screen.Trend{ID: "trend-" + string(w), Title: w.Name()}
	lines := [][]string{w.Codes()}
	if w == observation.Pressure {
		lines = [][]string{{observation.CodeSystolic}, {observation.CodeDiastolic}}
	}
	for _, codes := range lines {
		s := screen.Series{Name: observation.Measures[codes[0]].Name}
		var usual *observation.Range
		for i := range readings {
			v := valueFor(&readings[i].Obs, codes)
			if v == nil || v.OffScale() {
				continue
			}
			x, _ := v.Value.Float()
			p := screen.Point{At: readings[i].Obs.ObservedAt, Value: x, Text: v.Figure()}
			p.Mark = drawnMark(w, v)
			s.Points = append(s.Points, p)
			usual, t.Unit = v.Range, v.Shown()
		}
		if len(s.Points) > 0 {
			t.Series = append(t.Series, s)
			t.Bands = append(t.Bands, bandOf(codes[0], usual)...)
		}
	}
	return t
}

func valueFor(o *observation.Observation, codes []string) *observation.Value {
	for _, code := range codes {
		if v := o.Value(code); v != nil && v.Kept() {
			return v
		}
	}
	return nil
}

func bandOf(code string, usual *observation.Range) []screen.Band {
	if usual == nil {
		return nil
	}
	low, ok1 := usual.Low.Float()
	high, ok2 := usual.High.Float()
	if !ok1 || !ok2 {
		return nil
	}
	label, named := bandLabels[code]
	if !named {
		label = "正常范围"
	}
	return []screen.Band{{Label: label, Low: low, High: high, Series: observation.Measures[code].Name}}
}

// bandLabels tells the two stripes of a blood pressure apart.
var bandLabels = map[string]string{observation.CodeSystolic: "高压正常范围", observation.CodeDiastolic: "低压正常范围"}

// pressureMarks say which of the two figures a mark is about, since they share
// a line of the table.
var pressureMarks = map[string]map[observation.Flag]string{
	observation.CodeSystolic:  {observation.Low: "高压偏低", observation.High: "高压偏高", observation.VeryLow: "高压过低，危急", observation.VeryHigh: "高压过高，危急"},
	observation.CodeDiastolic: {observation.Low: "低压偏低", observation.High: "低压偏高", observation.VeryLow: "低压过低，危急", observation.VeryHigh: "低压过高，危急"},
}

// drawnMark is the mark of a point; a usual value has none.
func drawnMark(w observation.What, v *observation.Value) *screen.Mark {
	m := mark(v)
	if m == nil || m.Kind == screen.Good {
		return nil
	}
	if text := pressureMarks[v.Code][v.Flag]; w == observation.Pressure && text != "" {
		m.Text = text
	}
	return m
}

// trendsFor draws what a person's reading belongs to, up to that reading.
func trendsFor(l *care.Look, upTo past, w observation.What) ([]screen.Trend, error) {
	readings, err := series(l, upTo.Obs.Person, w, upTo.Obs.ObservedAt.Add(ahead+time.Second))
	readings = slices.DeleteFunc(readings, func(p past) bool { return compareTime(p, upTo) > 0 })
	if err != nil || len(readings) < 2 {
		return nil, err
	}
	t, err := trendFor(l, w, readings)
	return []screen.Trend{t}, err
}

// averageOver is how many readings an average is made of.
const averageOver = trendEnough

// Average is the mean of the last seven readings of a thing, as people read
// it, and how many went in. Only values of good quality count: what is
// questionable, invalid, a demonstration or withdrawn never does.
func average(w observation.What, readings []past) (figure string, n int) {
	lines := [][]string{w.Codes()}
	if w == observation.Pressure {
		lines = [][]string{{observation.CodeSystolic}, {observation.CodeDiastolic}}
	}
	for _, codes := range lines {
		sum, count := observation.Number(0), 0
		for i := len(readings) - 1; i >= 0 && count < averageOver; i-- {
			v := valueFor(&readings[i].Obs, codes)
			if v == nil || v.Quality != observation.OK {
				continue
			}
			x, _ := observation.Read(v.Value)
			sum += x
			count++
		}
		if count == 0 {
			return "", 0
		}
		if figure != "" {
			figure += "/"
		}
		figure += observation.Fixed(big.NewRat(int64(sum), int64(observation.Whole)*int64(count)), observation.Measures[codes[0]].Round)
		n = count
	}
	return figure, n
}

func itoa(n int) string { return strconv.Itoa(n) }
