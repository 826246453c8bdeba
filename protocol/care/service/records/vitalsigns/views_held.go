package vitalsigns

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// HeldRow is a reading of nobody, in a list or on its page.
type HeldRow struct {
	ID       care.ID
	At       time.Time
	Terminal string
	Device   string
	Why      string // zh-CN
	Name     string // see Held.Name
	Figures  []Figure
	Mark     screen.Mark
	Href     string

	DeviceTime       time.Time // if it disagrees with At
	Received         time.Time // if it is long after At
	Problem, Excerpt string    // of an unreadable message
}

var heldWhy = map[string]string{
	heldNobody:  "没有人按“开始测量”",
	heldLate:    "按“开始测量”已经超过 3 分钟",
	heldUsed:    "这次测量已经有一条读数了",
	heldOther:   "是另一台仪器的读数",
	heldAside:   "不是这次要测的项目",
	heldBefore:  "读数早于“开始测量”",
	heldUnsure:  "设备时间不符，可能是以前的读数",
	heldNote:    "本人没有同意记录健康信息",
	heldConsent: "本人没有同意记录健康信息",

	heldOtherName: "姓名与证件号不符，请先用正确的号码重新登记，或刷身份证",

	heldRepeat:     "和上一条读数完全相同，可能是仪器重发的",
	heldResent:     "仪器补发的读数，没有测量时间",
	heldCold:       "体温计一直测到偏低的数值，可能是体温过低，也可能没有对准。请用低温体温计复测",
	heldMaybeLate:  "上一位没有测出读数，这条读数没有测量时间，可能是上一位的",
	heldStray:      "消息的主题或格式有误，读数需要核实",
	heldUnreadable: "仪器发来的消息读不懂",
}

// HeldList is a page of the readings of nobody at this station, the newest first: whoever
// was measured just now is still there.
type HeldList struct {
	Rows  []HeldRow
	Pager screen.Pager
}

type heldInput struct {
	Page int `json:"page,omitempty"`
}

// heldOnPage is how many a page shows: an instrument that is left running fills many.
const heldOnPage = 30

func heldAt(r protocol.Reader, site protocol.Site) ([]care.Found[Held], error) {
	return care.All(r, HeldKind, HeldByState.Where(string(site), string(Waiting)).NewestFirst())
}

func heldRow(id care.ID, h *Held) HeldRow {
	row := HeldRow{
		ID: id, At: h.Reading.ObservedAt, Terminal: string(h.Reading.Terminal), Device: string(h.Reading.Device),
		Why: heldWhy[h.Why], Figures: brief(&h.Reading), Mark: overallMark(&h.Reading), Href: heldPath(id),
		Name: h.Name, Problem: h.Problem, Excerpt: h.Excerpt,
	}
	if h.Reading.TimeRule == observation.TimeUnsure {
		row.DeviceTime = h.Reading.DeviceTime
	}
	if isBackdated(&h.Reading) {
		row.Received = h.Reading.Received
	}
	return row
}

func heldList() care.View {
	return care.Show(care.View{Name: "exam.unassigned", Roles: assigners, Purpose: care.ForCare, Personal: true},
		func(l *care.Look, in heldInput) (out HeldList, err error) {
			found, err := heldAt(l, l.Site())
			found, out.Pager = screen.Window(found, heldOnPage, in.Page, func(page int) string {
				return "/exam/unassigned?page=" + strconv.Itoa(page)
			})
			for i := range found {
				out.Rows = append(out.Rows, heldRow(found[i].Ref.ID, &found[i].Value))
			}
			l.Saw("", len(out.Rows))
			return out, err
		})
}

// AssignPage asks whose a reading is.
type AssignPage struct {
	Nurse   bool // can neither discard nor open a reading
	Reading HeldRow
	Search  screen.Field
	Asked   bool // something was searched for
	People  screen.Choices
	Reason  screen.Field   // why it is nobody's
	Attend  screen.Field   // the outcome of a note's alarm, which needs no consent; zero for other readings
	Others  int            // readings of the same instrument that can go with it
	Time    screen.Choices // without options unless the instrument's time may be the true one

	Critical     []HeldRow // of a critical reading: the device's others, newest first
	MoreCritical int       // that did not fit
}

// Listed is the form value that discards the critical readings on the page, and none that came later.
func (p AssignPage) Listed() string {
	var ids []string
	for i := range p.Critical {
		ids = append(ids, string(p.Critical[i].ID))
	}
	return strings.Join(ids, " ")
}

func (p *AssignPage) listCritical(l *care.Look, h *Held) error {
	if !h.Reading.Flag.Alarming() {
		return nil
	}
	found, err := otherCritical(l, h, p.Reading.ID)
	for i := range min(len(found), maxListed) {
		p.Critical = append(p.Critical, heldRow(found[i].Ref.ID, &found[i].Value))
	}
	p.MoreCritical = len(found) - len(p.Critical)
	l.Saw("", len(p.Critical))
	return err
}

type assignInput struct {
	Reading care.ID `json:"reading"`
	Q       string  `json:"q,omitempty"`
}

func assignPage() care.View {
	return care.Show(care.View{Name: "exam.assigning", Roles: assigners, Purpose: care.ForCare, Personal: true},
		func(l *care.Look, in assignInput) (AssignPage, error) {
			h, _, err := care.Read(l, HeldKind, in.Reading)
			if err != nil {
				return AssignPage{}, noReading(err)
			}
			if h.State != Waiting {
				return AssignPage{}, protocol.Refuse("already-assigned", "这条读数已经处理过了").Offer("/exam/unassigned")
			}
			l.Saw("", 1)
			out := AssignPage{
				Reading: heldRow(in.Reading, &h), Search: searchField(in.Q), Asked: in.Q != "",
				Reason: screen.Field{Name: "reason", Label: "无法匹配的原因", Type: "text", MaxLength: 200},
			}
			out.Nurse = l.Actor.Role == care.Nurse
			if h.typedWithNote() && !out.Nurse {
				alarmed, err := rings(l, in.Reading)
				if err != nil {
					return out, err
				}
				if alarmed {
					out.Attend = attendField
				}
			}
			out.Time = timeChoices(&h.Reading, h.Reading.Flag.Alarming())
			if h.Why == heldUnreadable {
				out.Reason.Label = "处置记录"
			}
			others, err := alike(l, l.Site(), in.Reading, &h)
			if err != nil {
				return out, err
			}
			out.Others = len(others)
			if err := out.listCritical(l, &h); err != nil {
				return out, err
			}
			if in.Q == "" && len(h.Turns) > 0 {
				out.People, err = candidateChoices(l, &h)
				if err != nil {
					return out, err
				}
			}
			if len(out.People.Options) == 0 {
				out.People, err = peopleChoices(l, cmp.Or(in.Q, h.Name))
			}
			return out, err
		})
}

// candidateChoices offers the people who had the reading's turns. Where only an earlier turn casts doubt on the
// reading, the person whose turn it was is already chosen.
func candidateChoices(l *care.Look, h *Held) (screen.Choices, error) {
	out := screen.Choices{Name: "person", Legend: "匹配患者"}
	people, err := h.candidates(l)
	if err != nil {
		return out, err
	}
	for i, id := range people {
		p, err := personOf(l, id)
		if err != nil {
			return out, err
		}
		contested, err := care.ContestedName(l, id)
		if err != nil {
			return out, err
		}
		if p == nil || contested != "" {
			continue
		}
		l.Listed(id)
		option := screen.Option{Value: string(id), Label: p.Name, Note: "更早按了“开始测量”，没有读数"}
		if i == 0 {
			option.Note, option.Checked = "最后按“开始测量”的人", h.Why == heldMaybeLate
		}
		out.Options = append(out.Options, option)
	}
	return out, nil
}

// timeChoices asks whether a reading is old or the device's clock is wrong, where either may be so. An old
// reading raises no alarm, so for a critical one the doctor has to choose.
func timeChoices(o *observation.Observation, critical bool) screen.Choices {
	old := screen.Option{Label: "以前测的，按仪器时间记录", Checked: !critical}
	fresh := screen.Option{Label: "仪器的钟不准，按收到时间记录"}
	var name string
	switch {
	case deviceTimeUsable(o):
		name, old.Value, fresh.Value = "useDeviceTime", "true", "false"
	case isBackdated(o):
		name, old.Value, fresh.Value = "useArrivalTime", "false", "true"
	default:
		return screen.Choices{}
	}
	return screen.Choices{Name: name, Legend: "测量时间", Options: []screen.Option{old, fresh}, Required: true}
}

func searchField(q string) screen.Field {
	return screen.Field{Name: "q", Label: "患者检索", Hint: "姓名、拼音首字母、手机号或证件末四位", Type: "search", Value: q, MaxLength: 40}
}

// mostPeople is how many people a choice offers; more ask for more letters.
const mostPeople = 12

func peopleChoices(l *care.Look, q string) (screen.Choices, error) {
	out := screen.Choices{Name: "person", Legend: "匹配患者"}
	found, err := care.People(l, q, mostPeople)
	for _, p := range found {
		out.Options = append(out.Options, screen.Option{Value: string(p.ID), Label: p.Name, Note: p.Note})
	}
	return out, err
}

func noReading(err error) error {
	if isNotFound(err) {
		return protocol.Refuse("no-reading", "没有找到这条读数").Offer("/exam/unassigned")
	}
	return err
}
