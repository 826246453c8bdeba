package clinic

import (
	"os"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

// script is testdata/crossings, whose files explain their lines.
type script struct {
	moves  map[string]*move
	scenes []*scene
	exempt map[string]string // reasons, by action
	rules  []*pairRule
}

// move is what somebody does in one go.
type move struct {
	name    string
	steps   []formStep
	gives   bool              // medicine, money or a slot goes out
	ends    bool              // care or employment
	decides map[string]string // by subject
}

// formStep submits an action. With a page it starts from that page's form.
type formStep struct{ role, action, page, fields string }

// scene is a patient's situation, and the moves that can cross in it.
type scene struct {
	name, parent string
	setup        []string // MOVE@SITE
	sites        []string // the two that are apart
	moves, with  []string // those of with are not paired with each other
}

// pairRule changes what is expected of some pairs.
type pairRule struct {
	verdict     string
	left, right []string
	ordered     bool // left is the earlier move
}

// verdict is that of the first rule about a pair, or empty. a is the earlier move.
func (s *script) verdict(a, b *move) string {
	for _, r := range s.rules {
		inOrder := slices.Contains(r.left, a.name) && slices.Contains(r.right, b.name)
		reversed := slices.Contains(r.left, b.name) && slices.Contains(r.right, a.name)
		if inOrder || reversed && !r.ordered {
			return r.verdict
		}
	}
	return ""
}

// linesOf gives the words of each line of a file, without comments.
func linesOf(t *testing.T, name string) (out [][]string) {
	t.Helper()
	text, err := os.ReadFile("testdata/crossings/" + name)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 0 && words[0] != "#" {
			out = append(out, words)
		}
	}
	return out
}

func readScript(t *testing.T) *script {
	t.Helper()
	s := &script{moves: map[string]*move{}, exempt: map[string]string{}}
	s.readMoves(t)
	s.readScenes(t)
	var reason string
	for _, words := range linesOf(t, "exempt.txt") {
		switch words[0] {
		case "because":
			reason = strings.Join(words[1:], " ")
		case "actions":
			for _, name := range words[2:] {
				s.exempt[words[1]+"."+name] = reason
			}
		default:
			cross := max(slices.Index(words, "x"), slices.Index(words, "before"))
			s.rules = append(s.rules, &pairRule{words[0], words[1:cross], words[cross+1:], words[cross] == "before"})
		}
	}
	return s
}

func (s *script) readMoves(t *testing.T) {
	var m *move
	for _, words := range linesOf(t, "moves.txt") {
		switch words[0] {
		case "move":
			m = &move{name: words[1], gives: slices.Contains(words, "gives"), decides: map[string]string{}}
			s.moves[m.name], m.ends = m, slices.Contains(words, "ends")
			for _, word := range words {
				if subject, decision, ok := strings.Cut(word, "="); ok {
					m.decides[subject] = decision
				}
			}
		case "then":
			for _, name := range words[1:] {
				m.steps = append(m.steps, s.move(t, name).steps...)
			}
		default:
			step, fields := formStep{role: words[0], action: words[1]}, words[2:]
			if len(fields) > 0 && strings.HasPrefix(fields[0], "/") {
				step.page, fields = fields[0], fields[1:]
			}
			step.fields = strings.Join(fields, "&")
			m.steps = append(m.steps, step)
		}
	}
}

func (s *script) readScenes(t *testing.T) {
	var sc *scene
	for _, words := range linesOf(t, "scenes.txt") {
		switch rest := words[1:]; words[0] {
		case "scene":
			sc = &scene{name: rest[0], sites: []string{"county", "v01"}}
			s.scenes = append(s.scenes, sc)
		case "from":
			sc.parent, sc.setup = rest[0], rest[1:]
		case "sites":
			sc.sites = rest
		case "moves":
			sc.moves = append(sc.moves, rest...)
		case "with":
			sc.with = append(sc.with, rest...)
		default:
			t.Fatalf("scenes.txt: unknown line %v", words)
		}
	}
}

func (s *script) move(t *testing.T, name string) *move {
	t.Helper()
	if s.moves[name] == nil {
		t.Fatalf("moves.txt has no %s", name)
	}
	return s.moves[name]
}

// mayCross reports whether a person's action can touch a patient, prescription, booking, bill or batch. Of the actions
// for operations, only those of the services that keep slots, goods and tasks can.
func mayCross(service string, a *care.Action) bool {
	if slices.Equal(a.Roles, []care.Role{care.System}) {
		return false
	}
	keepers := []string{"appointment", "prescription", "payment", "conflict", "today"}
	return a.Purpose != care.ForOperations || slices.Contains(keepers, service)
}

func TestEveryActionIsCrossedOrExempt(t *testing.T) {
	s := readScript(t)
	played := map[protocol.ActionName]bool{}
	for _, sc := range s.scenes {
		for _, name := range slices.Concat(sc.moves, sc.with) {
			for _, step := range s.move(t, name).steps {
				played[protocol.ActionName(step.action)] = true
			}
		}
	}
	t.Logf("%d actions are played, and %d exempt", len(played), len(s.exempt))
	for _, service := range serviceregistry.Services() {
		for _, a := range service.Actions {
			if !mayCross(service.Name, &a) {
				continue
			}
			if exempt := s.exempt[string(a.Name)] != ""; exempt == played[a.Name] {
				t.Errorf("%s needs either a move in a scene or a reason, in testdata/crossings", a.Name)
			}
			delete(s.exempt, string(a.Name))
		}
	}
	for name := range s.exempt {
		t.Errorf("%s needs no exemption", name)
	}
}
