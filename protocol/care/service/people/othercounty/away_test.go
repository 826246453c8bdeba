package othercounty_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/caretest/lands"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/othercounty"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/neighbour"
)

func pressure(person care.ID, systolic protocol.Decimal) vitalsigns.Entry {
	return vitalsigns.Entry{Person: person, Systolic: systolic, Diastolic: "95", Pulse: "80", Technique: "own-device"}
}

// Granny of the east visits her daughter in the west, and feels unwell.
func TestSomebodyIsTreatedAwayFromHome(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	east.Meets(west)
	west.Meets(east)
	home := east.Register(lands.Granny)
	east.Station.Do(lands.Doctor, "exam.enter", pressure(home, "162"))
	east.Settle()

	here := west.Register(lands.Granny)
	a := west.Asks(othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: othercounty.ByCard})
	if a.Person != here || a.Leave.How != othercounty.ByCard || a.Doctor != "区村医" || a.Place != "示例西县青石村卫生站" {
		t.Errorf("asked as %+v", a)
	}
	state := func() string {
		t.Helper()
		return caretest.Show[othercounty.AskPage](west.Station, lands.Doctor, "away.asking", nil).Asks.Rows[0].Cells[4].Mark.Text
	}
	if got := state(); !strings.Contains(got, "网络恢复后自动发送至对方县") {
		t.Errorf("before it leaves: %q", got)
	}
	west.County.Do(lands.Host, othercounty.Hear, othercounty.Heard{Ask: a.Ask, Code: othercounty.NoAnswer})
	west.Settle()
	if got := state(); !strings.Contains(got, "没有应答") {
		t.Errorf("while nobody answers: %q", got)
	}
	west.County.Do(lands.Host, othercounty.Hear, othercounty.Heard{Ask: a.Ask, Letter: east.Answers(west, west.Writes("east", othercounty.AboutAsk, &a.Question))})
	west.Settle()
	if got := state(); got != "已经取到" {
		t.Errorf("when it came: %q", got)
	}
	page := caretest.Show[othercounty.AnswerPage](west.Station, lands.Doctor, "away.answer", othercounty.Which{Ask: a.Ask})
	if page.Who.Rows[0].Value != lands.Granny.Name || len(page.Told) != 1 || page.Told[0].Table.Rows[0].Cells[1].Text != "162 mmHg" || page.Told[0].Where != "示例东县青石村卫生站" {
		t.Errorf("the doctor reads %+v", page)
	}
	looks := caretest.Show[identity.Looks](east.Station, protocol.Actor{ID: home, Role: care.Resident, Method: care.ByCard, Assurance: 2}, "identity.my-looks", nil)
	if len(looks.Table.Rows) != 1 || !strings.Contains(looks.Table.Rows[0].Cells[1].Text+looks.Table.Rows[0].Cells[1].Note, "示例西县") || looks.Table.Rows[0].Cells[2].Text != "头晕" {
		t.Errorf("at home she reads who looked: %+v", looks.Table.Rows)
	}
	goesHome(t, east, west, &a)

	east.Advance(25 * time.Hour)
	west.Advance(25 * time.Hour)
	west.Chores()
	west.Station.ShowRefused("not-here", lands.Doctor, "away.answer", othercounty.Which{Ask: a.Ask})
	if got := state(); got != "时间到了，已经清除" {
		t.Errorf("the day after: %q", got)
	}
	if left := lands.Read[othercounty.Answer](west.County, othercounty.AnswerKind.Ref(a.Ask)); left.Name != "" || len(left.Told) > 0 {
		t.Errorf("the county still has %+v", left)
	}
}

// goesHome measures in the west, and reads it in the east.
func goesHome(t *testing.T, east, west *lands.Land, a *othercounty.Ask) {
	t.Helper()
	west.Station.Do(lands.Doctor, "exam.enter", pressure(a.Person, "185"))
	west.Station.Do(lands.Doctor, "away.note", othercounty.Noting{Ask: a.Ask, Note: "已加用降压药，请三天后复查"})
	west.Settle()
	if west.Chores(); west.Has(othercounty.VisitKind.Ref(a.Ask)) {
		t.Error("it is written home while she is still there")
	}
	east.Advance(5 * time.Minute)
	west.Advance(5 * time.Minute)
	west.Chores()
	sent := lands.Read[othercounty.Visit](west.County, othercounty.VisitKind.Ref(a.Ask))
	for range 2 { // the receipt was lost
		east.County.Do(lands.Host, othercounty.Come, othercounty.Post{Letter: west.Writes("east", othercounty.AboutVisit, &sent)})
	}
	east.Settle()
	o := lands.Read[care.Outside](east.County, protocol.Ref{Kind: care.KindOutside, ID: othercounty.OutsideID("west", a.Ask)})
	page := caretest.Show[othercounty.VisitsPage](east.Station, lands.Doctor, "away.person", care.AboutPerson{Person: o.Person})
	if len(page.Visits) != 1 || page.Visits[0].Words != "已加用降压药，请三天后复查" || len(page.Visits[0].Told) != 1 || page.Visits[0].Told[0].Table.Rows[0].Cells[1].Text != "185 mmHg" {
		t.Errorf("the village doctor reads %+v", page.Visits)
	}
	mine := caretest.Show[othercounty.VisitsPage](east.Station, protocol.Actor{ID: o.Person, Role: care.Resident, Method: care.ByCard, Assurance: 2}, "away.mine", nil)
	if len(mine.Visits) != 1 {
		t.Errorf("she reads %+v", mine.Visits)
	}
}

// A station without a line sends what it found a day late, and the county's clock skips minutes.
func TestWhatComesLateGoesHomeWithinTwoHours(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	east.Meets(west)
	west.Meets(east)
	east.Register(lands.Granny)
	west.Register(lands.Granny)
	a := west.Asks(othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: othercounty.ByCard})
	west.County.Do(lands.Host, othercounty.Hear, othercounty.Heard{Ask: a.Ask, Letter: east.Answers(west, west.Writes("east", othercounty.AboutAsk, &a.Question))})
	west.Settle()
	west.Station.Cut()
	west.Station.Do(lands.Doctor, "exam.enter", pressure(a.Person, "185"))
	west.Advance(26*time.Hour + 7*time.Minute)
	west.Chores()
	west.Station.Restore()
	west.Settle()
	if west.Has(othercounty.VisitKind.Ref(a.Ask)) {
		t.Fatal("it was written home before it came")
	}
	for range 2 {
		west.Advance(59 * time.Minute)
		west.Chores()
	}
	if !west.Has(othercounty.VisitKind.Ref(a.Ask)) {
		t.Error("what came late was never written home")
	}
}

// An agreement that ended keeps questions back at both ends, but for somebody who cannot be asked.
func TestWithoutAnAgreementOnlyEmergenciesAreAnswered(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	east.Meets(west)
	west.Meets(east)
	east.Register(lands.Granny)
	a := west.Asks(othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: othercounty.ByWord})
	east.County.Do(protocol.Actor{ID: "q01", Role: care.Supervisor}, "privacy.end", map[string]any{"use": care.NeighbourPartner("west"), "words": "对方已经删除"})
	if r := east.County.Refused(othercounty.NoPaper, lands.Host, othercounty.Judge, othercounty.Post{Letter: west.Writes("east", othercounty.AboutAsk, &a.Question)}); !strings.Contains(r.Words, "合作协议") {
		t.Errorf("the other doctor reads %q", r.Words)
	}
	if page := caretest.Show[othercounty.NeighboursPage](east.County, lands.Security, "away.neighbours", nil); page.Table.Rows[0].Cells[3].Mark.Text != "已暂停" {
		t.Errorf("the page says %+v", page.Table.Rows)
	}
	a.Question.Leave.How, a.Question.Leave.Words = othercounty.ByEmergency, "昏倒在路边"
	east.County.Do(lands.Host, othercounty.Judge, othercounty.Post{Letter: west.Writes("east", othercounty.AboutAsk, &a.Question)})
}

func TestADoctorIsToldWhatIsMissingInAQuestion(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	good := othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: othercounty.ByWord}
	west.Station.Refused("no-neighbour", lands.Doctor, "away.ask", good)
	west.Meets(east)
	for code, spoil := range map[protocol.Code]func(*othercounty.Asking){
		"county-missing": func(in *othercounty.Asking) { in.County = "" },
		"reason-missing": func(in *othercounty.Asking) { in.Why = " " },
		"leave-missing":  func(in *othercounty.Asking) { in.Leave = "" },
		"words-missing":  func(in *othercounty.Asking) { in.Leave = othercounty.ByEmergency },
		"id-form":        func(in *othercounty.Asking) { in.Number = "990101195003071021" },
		"document-form":  func(in *othercounty.Asking) { in.Type, in.Number = "03", "E 12/3" },
		"not-signed-in":  func(in *othercounty.Asking) { in.Leave = othercounty.ByCard },
	} {
		in := good
		spoil(&in)
		if r := west.Station.Refused(code, lands.Doctor, "away.ask", in); r.Words == "" {
			t.Errorf("%s has no words", code)
		}
	}
	stranger := lands.Doctor
	stranger.ID = "vd99"
	west.Station.Refused("no-account", stranger, "away.ask", good)
}

func TestARelativesCardIsNotThePatientsConsent(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	west.Meets(east)
	granny := west.Register(lands.Granny)
	west.Plant(func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.SignInKind, protocol.Draft{Ref: care.SignInKind.Ref(granny), Subject: granny}, &care.SignIn{Holder: granny, Role: care.Resident, Method: care.ByCard, By: "son", At: tx.Now()})
		return err
	})
	west.Settle()
	in := othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: othercounty.ByCard}
	west.Station.Refused("not-signed-in", lands.Doctor, "away.ask", in)
}

func TestAnOfficeFindsItsQuestionAmongThoseOfTheStations(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	west.Meets(east)
	in := othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: othercounty.ByWord}
	west.County.Do(lands.Doctor, "away.ask", in)
	for range 60 {
		west.Advance(time.Minute)
		west.Station.Do(lands.Doctor, "away.ask", in)
	}
	west.Settle()
	if n := len(caretest.Show[othercounty.AskPage](west.County, lands.Doctor, "away.asking", nil).Asks.Rows); n != 1 {
		t.Errorf("%d questions are shown", n)
	}
}

func TestWhatIsAskedIsJudgedAtHome(t *testing.T) {
	east, west, third := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县"), lands.New(t, "third", "示例北县")
	west.Meets(east)
	home := east.Register(lands.Granny)
	ask := func() *othercounty.Ask {
		a := west.Asks(othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: othercounty.ByWord})
		return &a
	}
	refused := func(code protocol.Code, letter neighbour.Signed) {
		t.Helper()
		if r := east.County.Refused(code, lands.Host, othercounty.Judge, othercounty.Post{Letter: letter}); r.Words == "" {
			t.Errorf("%s has no words", code)
		}
	}
	a := ask()
	letter := west.Writes("east", othercounty.AboutAsk, &a.Question)
	refused(othercounty.Unknown, letter)
	east.Meets(west)
	east.Meets(third)
	refused(othercounty.Elsewhere, west.Writes("third", othercounty.AboutAsk, &a.Question))
	forged := third.Writes("east", othercounty.AboutAsk, &a.Question)
	forged.Text = []byte(strings.Replace(string(forged.Text), `"third"`, `"west"`, 1))
	refused(othercounty.Forged, forged)
	refused(othercounty.Garbled, west.Writes("east", othercounty.AboutVisit, &a.Question))
	refused(othercounty.Garbled, neighbour.Signed{Text: []byte("{"), Sign: letter.Sign})
	for code, spoil := range map[protocol.Code]func(*othercounty.Question){
		othercounty.NoLeave: func(q *othercounty.Question) { q.Leave = othercounty.Leave{} },
		othercounty.Nobody:  func(q *othercounty.Question) { q.Document.Number = "990101196211201012" },
		othercounty.Stale:   func(q *othercounty.Question) { q.Until = q.Until.Add(48 * time.Hour) },
		othercounty.Garbled: func(q *othercounty.Question) { q.Doctor = strings.Repeat("区", 4000) },
	} {
		q := a.Question
		spoil(&q)
		refused(code, west.Writes("east", othercounty.AboutAsk, &q))
	}
	east.Agrees(home, false)
	refused(othercounty.NoConsent, letter)
	q := a.Question
	q.Leave.How, q.Leave.Words = othercounty.ByEmergency, "昏倒在路边"
	east.County.Do(lands.Host, othercounty.Judge, othercounty.Post{Letter: west.Writes("east", othercounty.AboutAsk, &q)})
	list := caretest.Show[identity.GlassList](east.County, lands.Security, "identity.emergencies", nil)
	if len(list.Open.Rows) != 1 {
		t.Errorf("nobody reviews it: %+v", list.Open.Rows)
	}
	east.Agrees(home, true)

	east.Advance(11 * time.Minute)
	refused(othercounty.Stale, letter) // somebody kept it back
	west.Advance(11 * time.Minute)
	east.County.Do(lands.Security, othercounty.Part, othercounty.Parting{County: "west", Why: "密钥可能泄露"})
	refused(othercounty.Unknown, west.Writes("east", othercounty.AboutAsk, &a.Question))
	code := east.Answers(west, west.Writes("east", othercounty.AboutAsk, &a.Question))
	west.County.Do(lands.Host, othercounty.Hear, othercounty.Heard{Ask: a.Ask, Letter: code})
	west.Settle()
	if got := caretest.Show[othercounty.AskPage](west.Station, lands.Doctor, "away.asking", nil).Asks.Rows[0].Cells[4].Mark.Text; !strings.Contains(got, "介绍信") {
		t.Errorf("the doctor reads %q", got)
	}
}

func TestOnlyTheCountyThatWasAskedIsBelieved(t *testing.T) {
	east, west, third := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县"), lands.New(t, "third", "示例北县")
	west.Meets(east)
	west.Meets(third)
	a := west.Asks(othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "头晕", Leave: othercounty.ByWord})
	b := west.Asks(othercounty.Asking{Number: lands.Granny.Number, County: "east", Why: "又头晕", Leave: othercounty.ByWord})
	told := othercounty.Reply{Ask: a.Ask, Name: "别人"}
	for what, letter := range map[string]neighbour.Signed{
		"a third county":       third.Writes("west", othercounty.AboutReply, &told),
		"to another question":  east.Writes("west", othercounty.AboutReply, &othercounty.Reply{Ask: b.Ask, Name: "别人"}),
		"no answer, a visit":   east.Writes("west", othercounty.AboutVisit, &told),
		"nobody's signature":   {Text: third.Writes("west", othercounty.AboutReply, &told).Text},
		"our own letter, back": west.Writes("east", othercounty.AboutReply, &told),
	} {
		t.Log(what)
		west.County.Refused(othercounty.Strange, lands.Host, othercounty.Hear, othercounty.Heard{Ask: a.Ask, Letter: letter})
	}
	if a := lands.Read[othercounty.Ask](west.County, othercounty.AskKind.Ref(a.Ask)); a.State != othercounty.Open {
		t.Errorf("the question is %s", a.State)
	}
}

func TestCountiesKnowEachOtherByWhatPeopleRead(t *testing.T) {
	east, west := lands.New(t, "east", "示例东县"), lands.New(t, "west", "示例西县")
	west.County.Refused("own-card", lands.Operator, othercounty.Introduce, othercounty.CardText{Text: west.Text()})
	west.County.Refused("bad-card", lands.Operator, othercounty.Introduce, othercounty.CardText{Text: east.Text()[:200]})
	west.County.Refused("no-neighbour", lands.Security, othercounty.Trust, othercounty.Compared{County: "east", Read: east.Card.Fingerprint()})
	west.County.Refused("role", lands.Security, othercounty.Introduce, othercounty.CardText{Text: east.Text()})
	west.County.Do(lands.Operator, othercounty.Introduce, othercounty.CardText{Text: east.Text()})
	west.County.Refused("role", lands.Operator, othercounty.Trust, othercounty.Compared{County: "east", Read: east.Card.Fingerprint()})
	west.County.Refused("other-fingerprint", lands.Security, othercounty.Trust, othercounty.Compared{County: "east", Read: west.Card.Fingerprint()})
	heard := strings.ToLower(strings.ReplaceAll(east.Card.Fingerprint(), "-", " "))
	west.County.Do(lands.Security, othercounty.Trust, othercounty.Compared{County: "east", Read: heard})
	west.County.Refused("already-known", lands.Operator, othercounty.Introduce, othercounty.CardText{Text: east.Text()})

	east.Card.Doors = []string{"n9.east.example:7700"} // another card: it is compared again
	west.County.Do(lands.Operator, othercounty.Introduce, othercounty.CardText{Text: east.Text()})
	if n := lands.Read[othercounty.Neighbour](west.County, othercounty.NeighbourRef("east")); n.Standing != othercounty.Introduced {
		t.Errorf("a changed card is %s", n.Standing)
	}
}
