package privacy

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/observation"
)

// De-identification (GB/T 37964): names, numbers, addresses and free text stay out; a person is a token of this extract
// alone; age, place and time are coarse, and time is moved by some weeks, for each person differently. Who is in a
// group of fewer than k people of one sex, age band and place is left out. Specially protected records never come in,
// nor does who took back their consent.

// source is a kind of record that research may ask for.
type source struct {
	all    protocol.Query // every record, by time
	label  string
	states []string
}

// sources are told apart by their place in the form.
var sources = map[string]source{
	"readings": {observation.AllObservations, "体征测量", []string{"final"}},
	"reports":  {diagnosticreport.AllReports, "检验结果", []string{"final", "amended", "corrected"}},
}

var (
	ageBands   = []int{5, 10, 20}
	placeBands = []string{"station", "county"}
)

// measured is what all sources have in common.
type measured struct {
	Status     string        `json:"status"`
	ObservedAt time.Time     `json:"observedAt,omitzero"`
	Issued     time.Time     `json:"issued,omitzero"`
	Values     []line        `json:"values,omitempty"`
	Items      []line        `json:"items,omitempty"`
	Rest       protocol.Rest `json:",unknown"`
}

type line struct {
	Code  string         `json:"code"`
	Value jsontext.Value `json:"value,omitempty"` // a number, or a text
	Unit  string         `json:"unit,omitempty"`
	Rest  protocol.Rest  `json:",unknown"`
}

// plain are the words that a result may be; another one may hold anything.
var plain = []string{"阴性", "阳性", "弱阳性", "+", "++", "+++", "-", "±"}

// result is the value, or nothing where it may say more than a result.
func (l *line) result() string {
	text := strings.Trim(string(l.Value), `"`)
	if _, err := strconv.ParseFloat(text, 64); err != nil && !slices.Contains(plain, text) {
		return ""
	}
	return text
}

// mostSampled is how many records one extract reads.
const mostSampled = 20_000

// group is what people have in common.
type group struct{ sex, age, place string }

// sample is an extract in the making.
type sample struct {
	*Extract
	id     care.ID
	people map[care.ID]*subject
	groups map[group]int
	rows   []row
}

// subject is somebody in it; nil: they are not.
type subject struct {
	group
	token string
	moved time.Duration
}

type row struct {
	of   *subject
	when string
	line
}

// draw reads the records.
func draw(r protocol.Reader, id care.ID, e *Extract) (*sample, error) {
	s := &sample{Extract: e, id: id, people: map[care.ID]*subject{}, groups: map[group]int{}}
	from, _ := time.ParseInLocation(time.DateOnly, e.From, care.Zone)
	to, _ := time.ParseInLocation(time.DateOnly, e.To, care.Zone)
	src, n := sources[e.Sort], 0
	for rec, err := range care.Every(r, src.all.Since(from).Before(to.AddDate(0, 0, 1))) {
		if err != nil {
			return nil, err
		}
		if n++; n > mostSampled {
			return nil, protocol.Refuse("too-many", "这段时间的记录超过 %d 条，请缩短时间", mostSampled)
		}
		h := rec.Head()
		var m measured
		if err := h.Decode(&m); err != nil {
			return nil, err
		}
		if care.Protected(h) || h.Subject == "" || !slices.Contains(src.states, m.Status) {
			continue
		}
		of, err := s.subject(r, h.Subject)
		if err != nil {
			return nil, err
		}
		if of != nil {
			s.add(of, &m)
		}
	}
	return s, nil
}

func (s *sample) add(of *subject, m *measured) {
	at := m.ObservedAt
	if at.IsZero() {
		at = m.Issued
	}
	for _, l := range append(m.Values, m.Items...) {
		if l.result() != "" {
			s.rows = append(s.rows, row{of, at.In(care.Zone).Add(of.moved).Format("2006-01"), l})
		}
	}
}

// subject finds somebody's group, once.
func (s *sample) subject(r protocol.Reader, person care.ID) (*subject, error) {
	person, err := care.Main(r, person)
	if of, known := s.people[person]; known || err != nil {
		return of, err
	}
	s.people[person] = nil
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil || p.Birth == "" {
		return nil, err
	}
	if agreed, err := care.Consented(r, person, care.ConsentHealth); err != nil || !agreed {
		return nil, err
	}
	to, _ := time.ParseInLocation(time.DateOnly, s.To, care.Zone)
	low := max(p.Age(to), 0) / s.Years * s.Years
	of := &subject{group: group{care.SexWord(p.Sex), fmt.Sprintf("%d-%d", low, low+s.Years-1), "本县"}}
	if s.Places == "station" {
		of.place = string(cmp.Or(p.Home, r.Site()))
	}
	// Under the county's identity key: nobody else can tell whose it is, nor that two extracts have one person.
	token := string(r.PersonID("extract "+string(s.id), string(person)))
	of.token = token[len(token)-12:]
	sum := 0
	for _, c := range []byte(token) {
		sum = (sum*31 + int(c)) % 91
	}
	of.moved = time.Duration(sum-45) * 24 * time.Hour
	s.people[person] = of
	s.groups[of.group]++
	return of, nil
}

// tooFew refuses when more than a fifth of the people stand in groups that are too small: what is left would tell of a
// chosen few.
func (s *sample) tooFew() error {
	all, left := s.counts()
	switch {
	case all == 0:
		return protocol.Refuse("nobody", "这段时间没有可以用的记录")
	case left*5 > all:
		return protocol.Refuse("small-groups", "全部 %d 人里有 %d 人的组不到 %d 个人，容易认出是谁。请放宽年龄段、地区或时间", all, left, s.Least)
	}
	return nil
}

// counts says how many people there are, and how many of them are left out.
func (s *sample) counts() (all, left int) {
	for _, n := range s.groups {
		if all += n; n < s.Least {
			left += n
		}
	}
	return all, left
}

// table writes the file. Each row says how many people its group has.
func (s *sample) table() ([]byte, error) {
	out := bytes.NewBufferString("\uFEFF") // or spreadsheets read another encoding
	w := csv.NewWriter(out)
	err := w.Write([]string{"人", "性别", "年龄段", "地区", "月份", "项目", "结果", "单位", "同组人数"})
	sorting.SortFunc(s.rows, func(a, b row) int {
		return cmp.Or(strings.Compare(a.of.token, b.of.token), strings.Compare(a.when, b.when), strings.Compare(a.Code, b.Code))
	})
	for i := 0; i < len(s.rows) && err == nil; i++ {
		r := &s.rows[i]
		if size := s.groups[r.of.group]; size >= s.Least {
			err = w.Write([]string{r.of.token, r.of.sex, r.of.age, r.of.place, r.when, r.Code, r.result(), r.Unit, strconv.Itoa(size)})
		}
	}
	w.Flush()
	return out.Bytes(), cmp.Or(err, w.Error())
}
