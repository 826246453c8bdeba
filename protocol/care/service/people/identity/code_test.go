package identity

import (
	"context"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

const number = "13800138000"

// phones is a county that sends messages, and a station where some are reached by one number.
type phones struct {
	*testing.T
	w    *caretest.World
	at   *caretest.Site
	dice *rand.ChaCha8
}

func reached(t *testing.T, cards ...Card) (*phones, []Session) {
	w, v01, _ := countyWith(t)
	w.County().Do(care.Machine("county"), "identity.offer", Offering{SMS: true})
	w.Settle()
	var who []Session
	for _, c := range cards {
		s := byCard(t, v01, c)
		v01.Do(doctor, "identity.contact", Contact{Person: s.Actor.ID, Phone: number, Keep: true})
		who = append(who, s)
	}
	w.Advance(time.Hour)
	return &phones{t, w, v01, rand.NewChaCha8([32]byte{1})}, who
}

// asks has a code sent, and gives how that was answered.
func (p *phones) asks(phone string) protocol.Code {
	if err := AskCode(context.Background(), p.at.Engine, kiosk, phone, p.dice); err != nil {
		return code(err)
	}
	return ""
}

// types puts a code in, as somebody or before it was asked who.
func (p *phones) types(word string, who care.ID) (Session, []Kin, protocol.Code) {
	s, kin, err := ByCode(context.Background(), p.at.Engine, kiosk, word, who)
	if err != nil {
		return s, kin, code(err)
	}
	return s, kin, ""
}

var sixDigits = regexp.MustCompile(`[0-9]{6}`)

// reads is the newest message on the telephones of these people: the code in it. Empty: there is none.
func (p *phones) reads(who ...Session) (word string) {
	p.Helper()
	newest := time.Time{}
	for _, s := range who {
		p.at.Look(func(r protocol.Reader) error {
			all, err := caretest.Collect[care.Notice](r, care.NoticesByPerson.For(s.Actor.ID))
			for _, n := range all {
				if n.Value.At.After(newest) && n.Value.SMS {
					text, err := n.Value.SMSText(r)
					if err != nil {
						return err
					}
					newest, word = n.Value.At, sixDigits.FindString(text)
				}
				if len := utf8.RuneCountInString("【乡医】" + n.Value.Text); len > 70 {
					p.Errorf("the message is %d characters long and goes out as two", len)
				}
			}
			return err
		})
	}
	return word
}

func TestSomebodyComesInByACodeOnTheirTelephone(t *testing.T) {
	p, who := reached(t, SampleCards()[2])
	if got := p.asks("138 0013 8000"); got != "" {
		t.Fatal(got)
	}
	p.w.Advance(20 * time.Second)
	if got := p.asks(number); got != "" {
		t.Errorf("pressing again is answered %q", got)
	}
	word := p.reads(who[0])
	s, _, refused := p.types(word[:3]+" "+word[3:], "")
	if refused != "" || s.Actor.ID != who[0].Actor.ID || s.Actor.Method != care.BySMS || s.Actor.Assurance != 2 {
		t.Fatalf("%+v, %q", s, refused)
	}
	p.w.Advance(time.Second)
	if _, _, refused := p.types(word, ""); refused != "code-over" {
		t.Errorf("the code opens a second time: %q", refused)
	}
	p.at.Do(s.Actor, "identity.set-pin", NewPIN{s.Actor.ID, secret(somebodysPIN)})

	p.w.Advance(time.Hour)
	before := p.at.Last()
	p.asks(number)
	items, err := p.at.Next(context.Background(), before, 1, nil)
	if err != nil || items[0].Change.Lane != protocol.Urgent {
		t.Errorf("the next code stands behind a week's records: lane %d, %v", items[0].Change.Lane, err)
	}
}

func TestACodeLivesFiveMinutesAndOnOneScreen(t *testing.T) {
	p, who := reached(t, SampleCards()[2])
	p.asks(number)
	first := p.reads(who[0])
	if _, _, err := ByCode(context.Background(), p.at.Engine, "v01-k2", first, ""); code(err) != "code-over" {
		t.Errorf("another screen takes it: %v", err)
	}
	p.w.Advance(codePause)
	p.asks(number)
	if _, _, refused := p.types(first, ""); refused != "code-wrong" {
		t.Errorf("the code before the newest: %q", refused)
	}
	p.w.Advance(codeFor)
	if _, _, refused := p.types(p.reads(who[0]), ""); refused != "code-over" {
		t.Errorf("after five minutes: %q", refused)
	}
}

// Whoever types numbers at a kiosk must not learn which of them are somebody's.
func TestANumberThatNobodyHasIsAnsweredLikeAnyOther(t *testing.T) {
	heard := map[string]string{}
	for _, phone := range []string{number, "13900139000"} {
		p, who := reached(t, SampleCards()[2])
		var all []protocol.Code
		for day := range 2 {
			for range codesADay + 1 {
				all = append(all, p.asks(phone))
				for range wrongPerCode + 1 {
					_, _, refused := p.types("no code", "")
					all = append(all, refused)
				}
				p.w.Advance(10 * time.Second)
				all = append(all, p.asks(phone))
				p.w.Advance(codePause)
			}
			if day == 0 && (p.reads(who[0]) != "") != (phone == number) {
				t.Errorf("%s: a message %q", phone, p.reads(who[0]))
			}
			p.w.Advance(24 * time.Hour)
		}
		heard[phone] = fmt.Sprint(all)
	}
	if heard[number] != heard["13900139000"] {
		t.Errorf("somebody's number: %s\nnobody's:          %s", heard[number], heard["13900139000"])
	}
	five := strings.Repeat(" code-wrong", wrongPerCode)
	if !strings.HasPrefix(heard[number], "["+five+" code-over code-wait ") || !strings.Contains(heard[number], "code-many") {
		t.Errorf("five tries a code and a message a minute: %s", heard[number])
	}
}

func TestAFamilyWithOneTelephoneIsAskedWhoItIs(t *testing.T) {
	kid := SampleCards()[1]
	kid.Name, kid.Number, kid.Birth = "李小苗", "990101202303150011", ""
	p, who := reached(t, SampleCards()[2], SampleCards()[3], kid)
	p.asks(number)
	word := p.reads(who...)
	s, kin, refused := p.types(word, "")
	if refused != "" || s.Actor.ID != "" || len(kin) != 2 {
		t.Fatalf("%+v, %+v, %q", s, kin, refused)
	}
	for _, k := range kin {
		if !strings.Contains(k.Name, "*") || len(k.Born) != 4 {
			t.Errorf("%+v", k)
		}
	}
	if _, _, refused := p.types(word, who[2].Actor.ID); refused != "not-yours" {
		t.Errorf("a child comes in alone: %q", refused)
	}
	s, _, refused = p.types(word, who[1].Actor.ID)
	if refused != "" || s.Actor.ID != who[1].Actor.ID || s.Actor.Assurance != 1 {
		t.Fatalf("%+v, %q", s, refused)
	}
	p.at.Refused("assurance", s.Actor, "identity.set-pin", NewPIN{s.Actor.ID, secret(somebodysPIN)})
	p.at.Refused("assurance", s.Actor, "identity.contact", Contact{Person: s.Actor.ID, Phone: "13900139000", Keep: true})
}

func TestOneScreenSendsTwentyCodesAnHour(t *testing.T) {
	p, _ := reached(t)
	for n := range codesAnHour + 1 {
		want := protocol.Code("")
		if n == codesAnHour {
			want = "code-busy"
		}
		if got := p.asks(fmt.Sprintf("139%08d", n)); got != want {
			t.Fatalf("code %d is answered %q", n+1, got)
		}
	}
	p.w.Advance(time.Hour)
	if got := p.asks(number); got != "" {
		t.Errorf("an hour later: %q", got)
	}
}

func TestWithoutAMessengerNoCodeIsOffered(t *testing.T) {
	p, _ := reached(t)
	offered := func() bool {
		for _, tile := range caretest.Show[Ways](p.at, visitor, "identity.ways", nil).Tiles.Items {
			if tile.Action == CodePath {
				return true
			}
		}
		return false
	}
	if !offered() {
		t.Error("the first page does not name it")
	}
	p.w.County().Do(care.Machine("county"), "identity.offer", Offering{})
	p.w.Settle()
	if got := p.asks(number); got != "no-messenger" || offered() {
		t.Errorf("%q, offered: %v", got, offered())
	}
}

// A code is stored in its own record alone, never where logs, addresses and lists are made of.
func TestNoCodeStandsInAChange(t *testing.T) {
	p, who := reached(t, SampleCards()[2])
	p.asks(number)
	word := p.reads(who[0])
	p.types("000000", "")
	p.types(word, "")
	items, err := p.at.Next(context.Background(), 0, 10000, protocol.AllValues)
	if err != nil {
		t.Fatal(err)
	}
	held := map[protocol.Kind]bool{}
	for _, it := range items {
		if text := string(protocol.AppendEnvelope(nil, &it.Change)); strings.Contains(text, word) || strings.Contains(text, number) {
			t.Errorf("%s names the code or the number", it.Change.Action)
		}
		for _, w := range it.Change.Writes {
			if strings.Contains(string(w.Value), word) {
				held[w.Ref.Kind] = true
			}
		}
	}
	if len(held) != 1 || !held[care.KindPhoneCode] {
		t.Errorf("the code stands in %v", held)
	}
}
