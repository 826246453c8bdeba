package clinic

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

// supply is how much of a prescription the model has seen cross a counter.
type supply int

const (
	noneOut supply = iota
	partOut
	allOut
	someBack
	allBack
)

func (v *visit) supplyOf(rx *request) supply {
	var out, kept, missing int
	for _, l := range rx.lines {
		handed := v.handed(rx, l.id)
		out, kept, missing = out+handed, kept+v.kept(rx, l.id), missing+max(l.pieces()-handed, 0)
	}
	switch {
	case out == 0:
		return noneOut
	case kept == 0:
		return allBack
	case kept < out:
		return someBack
	case missing > 0:
		return partOut
	}
	return allOut
}

// reading is one state in the words of each reader, and the supplies of which it can be true.
type reading struct {
	supplies []supply
	resident string // a pattern for their page's heading; empty: the page does not open
	paper    string // beside its QR code, if it has one
}

var (
	before = []supply{noneOut}
	inHand = []supply{partOut, allOut, someBack}
	inPart = []supply{partOut, someBack}
)

const (
	collected = "^已取药|寄出|运送中|没送到|已签收|已退回药房|丢失"
	spent     = "已发药，不能再"
)

// readings are by the staff's words. A part that was left out for good counts as collected.
var readings = map[string]reading{
	"未签名":         {before, "", ""},
	"还要再次签名":      {before, "", ""},
	"药师退回":        {before, "", ""},
	"待药师审核":       {before, "等药师审核", ""},
	"已审核，可以取药":    {before, "请选取药地点|请缴药费|等药送上门|正在通知|去取药|可以取药", "只能用一次"},
	"已审核，待皮试":     {before, "做皮试", "只能用一次"},
	"已审核，发药前须核实":  {before, "再核对", "只能用一次"},
	"用药有变，发药前须核实": {before, "用药有变", "请问医生"},
	"已作废":         {before, "已作废", "已作废"},
	"已过有效期":       {before, "已过有效期", "已过有效期"},
	"已取药":         {[]supply{partOut, allOut}, collected, spent},
	"已发药，补审通过":    {[]supply{partOut, allOut}, collected, spent},
	"部分已发药":       {inPart, "一部分", "余药"},
	"待发余药":        {inPart, "一部分", "余药"},
	"已取药，部分已退药":   {[]supply{someBack}, collected, spent},
	"已全部退药":       {[]supply{allBack}, "全部退了", "全部退药"},
	"已发药，处方未签名":   {append(inHand, allBack), "未经药师审核", ""},
	"已发药，未经药师审核":  {inHand, "未经药师审核", ""},
	"已发药，补审未通过":   {append(inHand, allBack), "补审未通过", ""},
	"已作废，药已取走":    {inHand, "已作废，药已取走", "已作废"},
}

// checkState compares what each reader at the visit's station is told with the model. While that station is cut off
// from another site that dealt with the visit, its readers need only agree with each other.
func (r *run) checkState(v *visit) {
	if v.withdrawn || v.note == "" || r.dead[v.patient] {
		return
	}
	doctor := r.doctorOf(v)
	informed := r.synced(v) && !slices.ContainsFunc(v.sales, func(s *sale) bool { return s.seller.site.cut })
	for _, rx := range v.prescriptions {
		r.checkPrescriptionState(v, rx, informed)
	}
	own, colleague := r.listed(doctor, v), r.listed(user{colleagues[v.patient.station], doctor.site}, v)
	if own == nil {
		return // it is not today's
	}
	for _, column := range []string{"状态", "金额（元）"} {
		if a, b := own[column].text(), colleague[column].text(); a != b {
			r.fail("state/colleague", v, "the author's list says %s, and a colleague's %s", a, b)
		}
	}
	r.checkAmountDue(v, own)
	if informed && !r.payers.down.Load() {
		r.checkAmountOpen(v, own)
	}
}

// listed is a visit's row on a doctor's home page, or nil.
func (r *run) listed(doctor user, v *visit) row {
	for _, row := range r.open(doctor, "/").rows("患者", "状态", "下一步") {
		if row["下一步"].href() == v.path() {
			return row
		}
	}
	return nil
}

func (r *run) checkPrescriptionState(v *visit, rx *request, informed bool) {
	doctor := r.doctorOf(v)
	var state string
	for _, row := range r.open(doctor, "/prescription/person/"+string(v.patient.id)).rows("日期", "状态") {
		if path.Base(row["日期"].href()) == rx.id {
			state = row["状态"].first("span").text() // without the reason of a return
		}
	}
	if state == "" {
		return // it was withdrawn, or has not arrived
	}
	want, known := readings[state]
	if got := v.supplyOf(rx); !known || informed && !slices.Contains(want.supplies, got) {
		r.fail("state/supply", v, "the prescription is %s, and the model has supply %d", state, got)
	}
	page := r.open(user{caretest.Resident(v.patient.id), doctor.site}, "/prescription/read/"+rx.id)
	if told := page.first("h2").text(); !regexp.MustCompile(cmp.Or(want.resident, "^$")).MatchString(told) {
		r.fail("state/resident", v, "staff read %s, and the resident %q %s", state, told, page.refusal)
	}
	paper, _ := r.print(doctor.site, rx)
	if printed := strings.Join(paper.QRLines, " "); printed != "" && !strings.Contains(printed, want.paper) {
		r.fail("state/paper", v, "staff read %s, and the paper says %s", state, printed)
	}
	r.checkQueue(v, rx, state)
}

// checkQueue holds that the counter lists what can go out without a pick-up code, and nothing else.
func (r *run) checkQueue(v *visit, rx *request, state string) {
	doctor := r.doctorOf(v)
	queued := false
	for link := range r.open(doctor, "/prescription/counter").all("a") {
		queued = queued || link.attr("href") == "/prescription/checkout/"+rx.id
	}
	approved := strings.HasPrefix(state, "已审核") || strings.HasPrefix(state, "用药有变")
	unchosen := approved && !r.holds(doctor.site, chart.KindPharmacyChoice, rx.id)
	must := unchosen || state == "待发余药"
	may := must || state == "部分已发药" || state == "已发药，未经药师审核"
	if queued && !may || must && !queued {
		r.fail("state/counter", v, "the prescription is %s, and the counter lists it: %t", state, queued)
	}
}

// checkAmountDue compares the list's amount before the first sale with the checkout's and, where nothing but medicines to
// take home was ordered, with the model's and the resident's. checkProposal covers the other fees.
func (r *run) checkAmountDue(v *visit, listed row) {
	if len(v.sales) > 0 || len(v.askedInsurer) > 0 {
		return
	}
	doctor, shown := r.doctorOf(v), amountIn(listed["金额（元）"].text())
	if strings.Contains(listed["金额（元）"].text(), "诊疗费随先收的一次") { // another row of the patient's has it
		shown += visitFee
	}
	for total := range r.open(doctor, v.path()).all("output") {
		if total.has("data-total") && amountIn(total.text()) != shown {
			r.fail("state/checkout", v, "the list says %s, and the checkout %s", shown, total.text())
		}
	}
	if len(v.prescriptions) != 1 || len(v.orders) > 0 || v.dressing || listed["状态"].text() != "已审核，可以取药" {
		return
	}
	want, rx := visitFee, v.prescriptions[0]
	if r.dayHasFee(v) {
		want = 0
	}
	for _, l := range rx.lines {
		if l.injected() || l.herb() && r.herbWithdrawn {
			return
		}
		want += l.total()
	}
	text := r.open(user{caretest.Resident(v.patient.id), doctor.site}, "/prescription/read/"+rx.id).text()
	if told := amountAfter(text, "药费合计") + amountAfter(text, "还有诊疗费"); shown != want || told != want {
		r.fail("state/due", v, "%s is due; the list says %s, and the resident's page %s", want, shown, told)
	}
}

// checkAmountOpen compares what the list says was charged, and is owed either way, with the model.
func (r *run) checkAmountOpen(v *visit, listed row) {
	state, amount := listed["状态"].text(), listed["金额（元）"].text()
	if sold := r.soldAtHome(v); sold > 0 && amountIn(amount) != sold {
		r.fail("state/charged", v, "it costs %s, and the list says %s", sold, amount)
	}
	balance := r.balance(v)
	if state == "已完成" && (balance < 0 || balance > v.forgiven) {
		r.fail("status/balance", v, "the home page says 已完成 with a balance of %s", balance)
	}
	if len(v.orders) != 1 || v.forgiven > 0 { // the list names one order's amount
		return
	}
	for words, want := range map[string]fen{"欠": balance, "待收自付": balance, "待退": -balance} {
		if strings.HasPrefix(state, words) && amountIn(state) != want {
			r.fail("state/owed", v, "the balance is %s, and the list says %s", balance, state)
		}
	}
}

// checkTasksHaveReasons holds that no task is open at a connected site after its reason has gone.
func (r *run) checkTasksHaveReasons() {
	for _, s := range append([]*site{r.county()}, r.stations()...) {
		if s.cut {
			continue
		}
		r.stop(r.view(s, func(reader protocol.Reader) error {
			outlived, err := care.OutlivedTasks(reader, r.services)
			for _, t := range outlived {
				r.fail("tasks/"+t.Value.Reason, nil, "%s still has the task %s", s.name, strings.TrimSpace(t.Value.Subject+" "+t.Value.Words))
			}
			return err
		}))
	}
}
