package bulkimport

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/onboarding"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/host/web"
)

const maxResultBytes = 16 << 20

// stations serves the roll-out from a workbook.
type stations struct {
	*web.Host
	reach func(context.Context) []string

	// working lets one workbook or step run at a time: shares are summed by a scan, and hashing passwords is slow.
	working  sync.Mutex
	previews *previews[[]onboarding.Row]
	uploads  uploads
	results  *cache.Cache[string, onboarding.ResultPage] // so that a reload shows the same passwords and codes
}

// MountStations serves it on the portal. reach gives the addresses that go into enrolment codes.
func MountStations(h *web.Host, reach func(context.Context) []string) {
	s := &stations{
		Host:     h,
		reach:    reach,
		uploads:  newUploads(h),
		previews: newPreviews[[]onboarding.Row](h.Rand),
		results:  cache.New(maxResultBytes, previewAge, cache.SizeOf[string, onboarding.ResultPage]),
	}
	h.Handle("POST /roll/stations", s.preview(stationTable, onboarding.Path))
	h.Handle("POST "+onboarding.StaffPath, s.preview(staffTable, onboarding.StaffPath))
	h.Handle("POST /roll/stations/all/{step}", s.step(s.runAll))
	h.Handle("POST /roll/stations/open", s.step(s.open))
	h.Handle("POST /roll/stations/{batch}/{step}", s.step(func(r *http.Request, who protocol.Actor) (onboarding.ResultPage, error) {
		ticked := func(pick string) bool { return slices.Contains(r.PostForm["pick"], pick) }
		return s.run(r, who, r.PathValue("batch"), onboarding.Step(r.PathValue("step")), ticked)
	}))
}

func (s *stations) text(r *http.Request, why *protocol.Refusal) string {
	return s.Words.Text(s.Lang(r), why.Words, why.Args...)
}

func (s *stations) random(bytes int) (string, error) {
	raw := make([]byte, bytes)
	_, err := io.ReadFull(s.Rand, raw)
	return hex.EncodeToString(raw), err
}

func (s *stations) answer(w http.ResponseWriter, r *http.Request, template string, page any, err error) {
	if err != nil {
		s.Refuse(w, r, err)
		return
	}
	s.Answer(w, r, http.StatusOK, template, page, func(c *screen.Chrome) { c.Title, c.Back = "批量开站", onboarding.Path })
}

func errRole() error { return protocol.Refuse("role", "您没有办理这项业务的权限") }

func (s *stations) preview(t *bulkimport.Table, back string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		who := s.Actor(s.Sessions.Of(r))
		if who.Role != care.Operator {
			s.Refuse(w, r, errRole())
			return
		}
		file, err := s.uploads.receive(w, r, who.ID, back)
		if err != nil {
			s.Refuse(w, r, err)
			return
		}
		page, err := s.read(r, who, t, file)
		if err != nil {
			s.uploads.refuse(w, r, file, err)
			return
		}
		if page.Back = back; file.matching != nil {
			page.Matching = file.matching
		}
		s.Answer(w, r, http.StatusOK, "onboarding/preview", page, func(c *screen.Chrome) { c.Title, c.Back = t.Title, back })
	}
}

// read checks a workbook, and keeps it if it has no fault: a batch is approved as a whole.
func (s *stations) read(r *http.Request, who protocol.Actor, t *bulkimport.Table, file *upload) (page onboarding.PreviewPage, err error) {
	s.working.Lock()
	defer s.working.Unlock()
	sheets, err := s.uploads.sheets(r, file, t)
	if err != nil {
		return page, err
	}
	b, err := readWorkbook(t, sheets)
	if err != nil {
		return page, err
	}
	if err := s.check(r.Context(), who, b); err != nil {
		return page, err
	}
	if page = s.previewPage(r, b); len(page.Faults) > 0 {
		return page, nil
	}
	page.Token, err = s.previews.put(who.ID, b.rows)
	return page, err
}

// step runs a form once, and to its end even if the browser leaves.
func (s *stations) step(run func(*http.Request, protocol.Actor) (onboarding.ResultPage, error)) http.HandlerFunc {
	once := func(r *http.Request, who protocol.Actor) (onboarding.ResultPage, error) {
		if err := r.ParseForm(); err != nil {
			return onboarding.ResultPage{}, protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
		}
		if who.Role != care.Operator && who.Role != onboarding.Step(r.PathValue("step")).Role() || who.ID == "" {
			return onboarding.ResultPage{}, errRole()
		}
		key := strings.Join([]string{string(who.ID), string(who.Role), r.URL.Path, r.PostForm.Encode()}, " ")
		s.working.Lock()
		defer s.working.Unlock()
		if page, done := s.results.Get(key); done {
			return page, nil
		}
		page, err := run(r.WithContext(context.WithoutCancel(r.Context())), who)
		if err == nil && (len(page.Faults) == 0 || len(page.Passwords)+len(page.Codes) > 0) {
			s.results.Set(key, page)
		}
		return page, err
	}
	return func(w http.ResponseWriter, r *http.Request) {
		r.Body = http.MaxBytesReader(w, r.Body, 64<<10)
		page, err := once(r, s.Actor(s.Sessions.Of(r)))
		s.answer(w, r, "onboarding/result", page, err)
	}
}

// do runs an action of the onboarding service. Its key only lets the host repeat it after a change of leader.
func (s *stations) do(ctx context.Context, who protocol.Actor, name protocol.ActionName, in any) error {
	input, err := json.Marshal(in)
	if err != nil {
		return err
	}
	key, err := s.random(10)
	if err == nil {
		_, err = s.Do(ctx, care.Request{Actor: who, Name: name, Input: input, Key: key})
	}
	return err
}

// open stores a previewed workbook as a batch, and does the operator's step.
func (s *stations) open(r *http.Request, who protocol.Actor) (page onboarding.ResultPage, err error) {
	batch := r.PostFormValue("token")
	rows, kept := s.previews.get(who.ID, batch)
	if !kept {
		return page, previewGone(onboarding.Path)
	}
	parts := 0
	for part := range slices.Chunk(rows, onboarding.PartRows) {
		if err := s.do(r.Context(), who, onboarding.Stage, onboarding.Staging{Batch: batch, Part: parts, Rows: part}); err != nil {
			return page, fmt.Errorf("store the workbook: %w", err)
		}
		parts++
	}
	if err := s.do(r.Context(), who, onboarding.Open, onboarding.Opening{Batch: batch, Parts: parts}); err != nil {
		return page, err
	}
	page, err = s.run(r, who, batch, onboarding.Accounts, func(string) bool { return true })
	if err != nil {
		return page, err
	}
	if len(page.Faults) == 0 {
		s.previews.release(who.ID, batch)
	}
	return page, nil
}
