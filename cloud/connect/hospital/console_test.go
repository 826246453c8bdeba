package hospital

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/cloud/connect/traffic"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/codec/gb18030"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/host/web/webtest"
)

var (
	engineer = caretest.Staff("o01", care.Operator)
	overseer = caretest.Staff("q01", care.Supervisor)
)

// consoleLink starts without profiles, so that it refuses the laboratory dialect of the manual.
type consoleLink struct {
	*link
	ctx     context.Context
	console Console
	file    string
}

func newConsoleLink(t *testing.T) *consoleLink {
	l := &consoleLink{link: newLink(t), file: filepath.Join(t.TempDir(), "profiles.json")}
	l.saveProfiles(`[{"name": "first try"}]`)
	var err error
	l.inbox.Profiles, err = profile.Load(l.file)
	mustSucceed(t, err)
	l.ctx = traffic.With(t.Context(), traffic.New(l.county.Engine, l.county.Model, l.Now, l.inbox.Log))
	l.console = NewConsole(l.inbox.InboxConfig)
	l.inbox.Journal = l.console
	return l
}

func (l *consoleLink) saveProfiles(text string) {
	mustSucceed(l.t, os.WriteFile(l.file, []byte(text), 0o600))
}

func (l *consoleLink) log(q delivery.LogQuery) delivery.SystemPage {
	q.System = care.Hospital
	return caretest.Show[delivery.SystemPage](l.County(), engineer, "delivery.system", q)
}

// refuse sends the manual's laboratory message, with pairs of texts replaced.
func (l *consoleLink) refuse(replace ...string) delivery.MessageInput {
	l.Advance(time.Second)
	raw, _ := gb18030.Encode(strings.NewReplacer(replace...).Replace(fences(l.t, "hospital.md", "text")[0]))
	l.is("answer", ackCode(l.inbox.Hear(l.ctx, raw)[0]), hl7.CommitFailed)
	return delivery.MessageInput{Message: care.ID(path.Base(l.log(delivery.LogQuery{}).Messages.Rows[0].Cells[0].Href))}
}

func (l *consoleLink) logged(in delivery.MessageInput) delivery.Message {
	return caretest.Show[delivery.MessagePage](l.County(), engineer, "delivery.message", in).Message
}

func (l *consoleLink) replay(in delivery.MessageInput) (delivery.Outcome, diagnosticreport.HeldState) {
	l.county.Do(engineer, delivery.Replay, in)
	mustSucceed(l.t, l.console.replayMarked(l.ctx))
	m := l.logged(in)
	return m.Outcome, stored[diagnosticreport.Held](l.County(), diagnosticreport.HeldKind.Ref(m.Held[0])).State
}

func TestConsoleReplaysAfterAMappingChange(t *testing.T) {
	l := newConsoleLink(t)
	long := []string{"7.2", "4.2", "ZRS|已审核", "ZRS|已审核|" + strings.Repeat("备注 ", 20_000)} // several chunks
	in := l.refuse(long...)
	l.is("a repeat", l.refuse(long...), in)
	l.is("copies", l.logged(in).Copies, 2)
	l.is("under the same mapping", fmt.Sprintln(l.replay(in)), "refused waiting\n")
	critical := l.refuse("JY301", "JY302", "|0107", "|2823-3^钾^LN", "毫摩/升", "mmol/L")
	dropped := l.refuse("JY301", "JY303", "7.2", "4.3")

	l.saveProfiles(`[{"name": "drop", "messages": {"ORU": "ignore"}}]`)
	l.is("an ignored report", fmt.Sprintln(l.replay(dropped)), "ignored waiting\n")
	l.saveProfiles(fences(t, "hospital.md", "json")[0])
	l.county.Refused("role", planner, delivery.Replay, in)
	l.is("under the new mapping", fmt.Sprintln(l.replay(in)), "succeeded attached\n")
	l.is("a critical report", fmt.Sprintln(l.replay(critical)), "succeeded waiting\n")
	l.county.Refused("not-refused", engineer, delivery.Replay, in)
	l.Settle()
	l.is("result", l.filed("JY301").Items[0].Value, "4.2")
	l.is("the station's copy of the log", stored[delivery.Message](l.station, delivery.MessageKind.Ref(in.Message)).Size, 0)
}

func TestMessageContentIsRoleCheckedAndAudited(t *testing.T) {
	l := newConsoleLink(t)
	in := l.refuse()
	shown := fmt.Sprint(l.logged(in))
	for _, secret := range []string{wang, "样例", "7.2", "JY301"} {
		l.is("the engineer sees "+secret, strings.Contains(shown, secret), false)
	}
	l.reads(shown, "OBR-2=*")
	for _, who := range []care.Actor{engineer, planner, caretest.Staff("a01", care.Auditor)} {
		l.county.ShowRefused("role", who, "delivery.content", in)
	}
	before := l.county.Model.Last()
	l.reads(caretest.Show[delivery.ContentPage](l.County(), overseer, "delivery.content", in).Text, "~**************1028^^^^SFZ||王样例")
	trail, err := finiteFeed{l.county.Model}.Next(t.Context(), before, 1, protocol.AllValues)
	mustSucceed(t, err)
	seen := trail[0].Change
	l.is("audit", fmt.Sprintln(seen.Actor.ID, seen.Action, seen.Subject), fmt.Sprintln("q01 delivery.content", l.county.person))
	l.county.ShowRefused("special", overseer, "delivery.content", l.refuse("生化", "梅毒抗体"))
	l.county.ShowRefused("no-message", overseer, "delivery.content", delivery.MessageInput{Message: "../x"})
}

func TestMessageLogPagesFiltersAndReplaysInBatches(t *testing.T) {
	l := newConsoleLink(t)
	var last delivery.MessageInput
	for n := range 53 {
		last = l.refuse("|L1|", fmt.Sprint("|L", n, "|"))
	}
	l.county.Do(engineer, delivery.Replay, last) // a pending replay can be dismissed too
	l.county.Do(engineer, delivery.Dismiss, last)
	first := l.log(delivery.LogQuery{Show: "refused"})
	l.is("first page", fmt.Sprint(len(first.Messages.Rows), first.Older != ""), "50 true")
	l.is("second page", len(l.log(delivery.LogQuery{Before: l.Now().Add(-50 * time.Second)}).Messages.Rows), 2)
	l.is("by control ID", len(l.log(delivery.LogQuery{Control: " L7"}).Messages.Rows), 1)
	l.is("outbound", len(l.log(delivery.LogQuery{Show: "out"}).Messages.Rows), 0)
	l.county.Do(engineer, delivery.ReplayAll, delivery.SystemInput{System: care.Hospital})
	l.is("left after a batch", l.log(delivery.LogQuery{}).Status.Refused, 2)
}

func TestSenderOfAnOversizedMessageReadsTheRefusal(t *testing.T) {
	if testing.Short() {
		t.Skip("sends 48 MiB")
	}
	l := newLink(t)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	mustSucceed(t, err)
	defer listener.Close()
	sender, err := net.Dial("tcp", listener.Addr().String())
	mustSucceed(t, err)
	defer sender.Close()
	conn, err := listener.Accept()
	mustSucceed(t, err)
	go l.inbox.serve(t.Context(), conn)
	_, err = sender.Write(hl7.FrameMLLP([]byte(msh("ORU^R01", "big", "") + "NTE|1||" + strings.Repeat("x", 48<<20))))
	mustSucceed(t, err)
	answer, err := io.ReadAll(sender)
	mustSucceed(t, err)
	l.reads(string(answer), "MSA|AE|big")
}

func TestConsoleInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	l := newConsoleLink(t)
	id := string(l.refuse().Message)
	l.county.Do(machine, delivery.ReportQueue, delivery.Queue{
		ID: care.Platform, System: care.Platform, Waiting: 12, Oldest: l.Now(),
		Reason: traffic.Explain(syscall.ECONNREFUSED), Detail: "dial tcp 192.0.2.8:443: connect: connection refused",
	})
	l.station = l.County() // whose pages serveService serves
	portal, tab := l.serveService(delivery.Service(), care.Portal, overseer), webtest.Browser(t, 1280, 900)
	for i, page := range []struct{ path, zh, en string }{
		{"", "积压 12 条", "Connection refused"},
		{"/system/hospital", "已拒收", "Replay refused messages"},
		{"/message/" + id, "OBR-2=*", "Mapping profile"},
		{"/content/" + id, "王样例", "each view is audited"},
	} {
		for lang, want := range map[screen.Lang]string{screen.Chinese: page.zh, screen.English: page.en} {
			webtest.Open(t, tab, fmt.Sprint(portal, "/delivery", page.path, "?lang=", lang))
			l.reads(webtest.Eval[string](t, tab, "document.body.innerText"), want)
			webtest.Clean(t, tab)
			if dir := os.Getenv("SHOTS"); dir != "" {
				webtest.Shot(t, tab, filepath.Join(dir, fmt.Sprintf("console-%d-%s.png", i, lang)))
			}
		}
	}
}
