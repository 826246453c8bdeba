package vitalsigns

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/observation"
)

var chartVitals = chart.PanelItems{Panel: chart.PanelVitals, Items: vitalItems}

var chartTimeline = chart.TimelineSource{Label: "测量记录", Icon: "heart-pulse", Kind: observation.KindObservation, Item: timelineItem}

func timelineItem(_ protocol.Reader, rec *protocol.Record) (chart.Item, error) {
	o, err := current(rec)
	if err != nil || !o.Counts() {
		return chart.Item{}, err
	}
	item := chart.Item{At: o.ObservedAt, Title: "生命体征", Path: "/exam/reading/" + string(rec.Ref.ID)}
	for _, w := range Whats() { // critical values stand alone
		if flag, _, _ := summaryOf(&o, w); flag.Alarming() {
			figure, unit := figureOf(&o, w)
			item.Terms = append(item.Terms, "·", w.Name(), figure, unit)
		}
	}
	if item.Terms == nil {
		for _, f := range brief(&o) {
			item.Terms = append(item.Terms, "·", f.Name, f.Figure, f.Unit)
		}
	}
	item.Terms = item.Terms[min(1, len(item.Terms)):] // without the first separator
	item = item.Marked(overallMark(&o))
	if w, _, _, ok := leading(&o); ok && item.Level == chart.LevelWarning {
		item.Title = w.Name() // or a high glucose would read as a verdict on the pressure, which is listed first
	}
	return item, nil
}

// vitalItems gives the latest usable value of each vital sign, with its trend.
func vitalItems(r protocol.Reader, person care.ID) (out []chart.Item, err error) {
	decoded := decodedReadings{}
	for _, w := range Whats() {
		readings, err := decoded.recent(r, person, w, time.Time{}, trendEnough)
		if err != nil {
			return nil, err
		}
		if len(readings) > 0 {
			out = append(out, vitalItem(person, w, readings))
		}
	}
	return out, nil
}

// decodedReadings holds the observations of one request: a spot check is found once for each of its values.
type decodedReadings map[care.ID]*past

func (d decodedReadings) of(rec *protocol.Record) (*past, error) {
	if p, ok := d[rec.Ref.ID]; ok {
		return p, nil
	}
	o, err := current(rec)
	if err != nil {
		return nil, err
	}
	p := &past{rec.Ref.ID, o, *rec}
	d[p.ID] = p
	return p, nil
}

// recent lists the last usable readings, oldest first. Unlike series, it includes linked patient records.
func (d decodedReadings) recent(r protocol.Reader, person care.ID, w observation.What, since time.Time, limit int) ([]*past, error) {
	var out []*past
	for _, code := range w.Codes() {
		q := observation.ObservationsByCode.Where(string(person), code).Since(since).NewestFirst()
		taken := 0
		for rec, err := range care.Every(r, q) {
			if err != nil {
				return nil, err
			}
			p, err := d.of(&rec)
			if err != nil {
				return nil, err
			}
			if !p.Obs.Counts() || valueFor(&p.Obs, w.Codes()) == nil {
				continue
			}
			if !slices.Contains(out, p) {
				out = append(out, p)
			}
			if taken++; taken == limit {
				break
			}
		}
	}
	sorting.SortStableFunc(out, comparePast)
	return out[max(0, len(out)-limit):], nil
}

func vitalItem(person care.ID, w observation.What, readings []*past) chart.Item {
	last := &readings[len(readings)-1].Obs
	figure, unit := figureOf(last, w)
	item := chart.Item{
		At: last.ObservedAt, Title: w.Name(), Terms: []string{figure, unit}, Path: "/exam/person/" + string(person),
	}
	for i := range readings {
		o := &readings[i].Obs
		v := valueFor(o, w.Codes())
		if n, ok := v.Value.Float(); ok && v.Code != observation.CodeDiastolic {
			item.Trend = append(item.Trend, chart.TrendPoint{At: o.ObservedAt, Value: n})
		}
	}
	flag, quality, _ := summaryOf(last, w)
	return item.Marked(markOf(w, flag, quality))
}
