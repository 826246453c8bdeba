package dashboard

import (
	"context"
	"errors"
	"math"
	"slices"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// Prescribed is what one visit counts for in the prescribing indicators.
type Prescribed struct {
	Visit                          care.ID   // the note under which it counts; empty: none yet
	Notes                          []care.ID // all of the visit's notes; empty: the change concerns no visit
	Antibiotic, Injection, Steroid bool
	Infusion                       bool // an intravenous Injection
	Prescriptions, Medicines       int  // without herbal formulas
}

// Prescribing tells the Aggregator which notes count as visits, and what those prescribed.
type Prescribing struct {
	Kinds []protocol.Kind // whose records can change that, or whether the visit counts
	Of    func(r protocol.Reader, changed protocol.Ref) (Prescribed, error)

	// StoppedBy lists the prescriptions, of any visit, whose lines a skin test may have stopped.
	StoppedBy func(r protocol.Reader, test protocol.Ref) ([]protocol.Ref, error)
}

// affected lists the records that must be counted again after a write.
func (a *Aggregator) affected(ctx context.Context, ref protocol.Ref) ([]protocol.Ref, error) {
	if about, ok := care.RetractedRef(ref); ok {
		ref = about
	}
	if a.Prescribing == nil || ref.Kind != chart.KindSkinTest {
		return []protocol.Ref{ref}, nil
	}
	var others []protocol.Ref
	err := a.Store.View(ctx, func(r protocol.Reader) (err error) {
		others, err = a.Prescribing.StoppedBy(r, ref)
		return err
	})
	return append(others, ref), err
}

// The topics of the prescribing indicators.
const (
	withAntibiotic Topic = "visit-antibiotic"
	withInjection  Topic = "visit-injection"
	withInfusion   Topic = "visit-infusion"
	withSteroid    Topic = "visit-steroid"
	issued         Topic = "issued"
	issuedLines    Topic = "issued-lines"
)

func (p *Prescribed) tallies() []tally {
	once := map[bool]int64{true: 1}
	return slices.DeleteFunc([]tally{
		{Topic: withAntibiotic, Count: once[p.Antibiotic]},
		{Topic: withInjection, Count: once[p.Injection]},
		{Topic: withInfusion, Count: once[p.Infusion]},
		{Topic: withSteroid, Count: once[p.Steroid]},
		{Topic: issued, Count: int64(p.Prescriptions)},
		{Topic: issuedLines, Count: int64(p.Medicines)},
	}, func(t tally) bool { return t.Count == 0 })
}

// recountPrescribing is idempotent. It files a visit's prescribing where the visit itself is counted, so a withdrawn
// visit leaves both sides of a rate.
func (u *update) recountPrescribing(changed protocol.Ref, source *Prescribing, notes Source) error {
	p, err := source.Of(u.tx, changed)
	var unreadable entry
	var malformed *json.SemanticError
	if errors.As(err, &malformed) || errors.Is(err, protocol.ErrTooLarge) { // one bad record must not stop the count
		p = Prescribed{}
		unreadable = entry{Month: monthOf(u.tx.Now()), Site: protocol.County, Tally: tally{Topic: Unreadable, Count: 1}}
	} else if err != nil {
		return err
	}
	if err := u.replace(entryID(u.tx, "unreadable "+changed.String()), &unreadable); err != nil {
		return err
	}
	if len(p.Notes) == 0 && changed.Kind == chart.KindVisitNote { // it is unreadable, or destroyed
		return u.recount(changed, notes)
	}
	for _, id := range p.Notes {
		if id == p.Visit {
			err = u.recount(chart.VisitNoteKind.Ref(id), notes)
		} else {
			err = u.replace(entryID(u.tx, chart.VisitNoteKind.Ref(id).String()), &entry{})
		}
		if err != nil {
			return err
		}
		if err := u.recountNote(id, &p); err != nil {
			return err
		}
	}
	return nil
}

// recountNote files a visit's prescribing under a note if that note is counted, and otherwise removes it.
func (u *update) recountNote(id care.ID, p *Prescribed) error {
	note := chart.VisitNoteKind.Ref(id).String()
	visit, err := care.ReadOrNone(u.tx, entryKind, entryID(u.tx, note))
	if err != nil {
		return err
	}
	if err := u.recountDoctor(id, p, &visit); err != nil {
		return err
	}
	var next entry
	if tallies := p.tallies(); visit.Tally.Topic == Visit && len(tallies) > 0 {
		next = entry{Month: visit.Month, Site: visit.Site, Tally: tallies[0], More: tallies[1:]}
	}
	return u.replace(entryID(u.tx, "prescribed by "+note), &next)
}

func shareOfVisits(label string, topic Topic) indicator {
	return indicator{label, func(t *total) figure { return ratio(t.sum(topic).Count, t.sum(Visit).Count) }}
}

// perItem is a mean to two decimals.
func perItem(sum float64, n int64) figure {
	return figure{value: math.Round(100*sum/float64(max(n, 1))) / 100, known: n > 0, sample: n}
}

var prescribingIndicators = []indicator{
	visits,
	shareOfVisits("抗菌药物使用率", withAntibiotic),
	shareOfVisits("注射和输液率", withInjection),
	shareOfVisits("静脉给药率", withInfusion),
	shareOfVisits("全身用激素率", withSteroid),
	{"每张处方品种数", func(t *total) figure { return perItem(float64(t.sum(issuedLines).Count), t.sum(issued).Count) }},
	{"次均费用（元）", func(t *total) figure { return costPerVisit(t, &total{}) }},
}

// costPerVisit leaves out a part of a total.
func costPerVisit(t, without *total) figure {
	fen, visits := t.sum(Sale).Fen-without.sum(Sale).Fen, t.sum(Visit).Count-without.sum(Visit).Count
	return perItem(float64(fen)/100, visits)
}

// costAtStations gives the cost per visit of the stations alone. The county's own row has visits whose fee is no sale,
// and sales for the stations' visits.
func (p *report) costAtStations(r protocol.Reader, site protocol.Site) (figure, error) {
	t, err := p.total(r, p.Month, site)
	if err != nil {
		return figure{}, err
	}
	var county total
	if p.names[protocol.County] != "" {
		county, err = p.total(r, p.Month, protocol.County)
	}
	return costPerVisit(&t, &county), err
}

// prescribingDefinitions stand under the table, on the page and in the workbook.
var prescribingDefinitions = []string{
	"诊疗人次只算已签名或已开出处方的病历。就诊当天采纳会诊意见或出院小结，不另算一次。",
	"各比率的分母是当月的诊疗人次，不含作废的就诊。分子是开了该类药的就诊，一次就诊只算一次。",
	"已发药的处方，以及已签名且未作废、未退回的处方计入。退药不改变比率。",
	"抗菌药物和糖皮质激素只算全身用药（口服、舌下、直肠、注射），不算外用和吸入。注射含皮下、皮内、肌内和静脉给药；静脉给药率只算静脉注射和滴注。",
	"每张处方品种数含溶媒，不含中药饮片处方。次均费用是当月收费减退费，除以诊疗人次。",
	"“县中心与手机端”一行含网上问诊，“全县合计”也包括这一行，但次均费用只算各站点。",
	"口径参照世界卫生组织的合理用药核心指标（WHO/DAP/93.1），激素比率比照计算。未与本省的考核口径核对。",
}

// prescribing is the table of the county, if no station is selected, and of the sites.
func (p *report) prescribing(r protocol.Reader, sites []protocol.Site) (grid, error) {
	if p.Site == "" {
		sites = slices.Concat([]protocol.Site{""}, sites)
	}
	if p.checkpoint.Indicators < p.checkpoint.Cursor { // the prescriptions have yet to be counted
		sites = nil
	}
	g, err := p.bySite(r, "合理用药指标", sites, prescribingIndicators)
	if err != nil {
		return g, err
	}
	for i := range g.rows {
		if sites[i] == "" || sites[i] == protocol.County {
			if g.rows[i].values[len(prescribingIndicators)-1], err = p.costAtStations(r, sites[i]); err != nil {
				return g, err
			}
		}
		for _, topic := range visitTopics {
			g.rows[i].links = append(g.rows[i].links, visitsLink(p.Month, sites[i], "", topic))
		}
	}
	return g, nil
}
