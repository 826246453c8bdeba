package joins

import (
	"bufio"
	"context"
	"crypto/tls"
	"fmt"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/care"
)

// The hospital's two links, as the console names them.
const (
	his     = string(care.Hospital)
	records = string(care.HospitalRecords)
)

func (r *run) hospitalSteps() []step {
	resend := func(ctx context.Context) error {
		return inOrder(ctx, r.sees(operator, "/delivery", refusal), r.press(operator, "/delivery", "delivery.retry", nil))
	}
	return []step{
		script("the hospital is down", "notes, a booking and an order wait visibly, unconfirmed; then all arrive in order",
			eventually(r.findSlot), r.hospitalPort.down, r.writeNotes, r.book, r.orderTest, r.unconfirmed, r.delivered(records),
			r.shows(records, refusesConnections, backlog), r.shows(his, refusesConnections, backlog),
			r.hospitalPort.up, r.delivered(), r.confirmed),
		script("the hospital garbles its answers to two cancellations", "queries settle both, and the fee is refunded once",
			r.spoilRequests(garbled, garbled, r.cancelBoth), r.shows(his, invalidResponse, "SQM^S25", "OSQ^Q06")),
		script("the hospital is slow", "a note and a booking miss the 10 s limit and are queried, not resent; an order waits its turn",
			r.spoilRequests(silent, late, r.hospitalPort.inject(silent), r.writeNotes, r.book, r.orderTest, r.confirmed),
			r.delivered(), r.hospitalPort.struck, r.shows(records, timedOut, "QRY^T12"), r.shows(his, timedOut)),
		script("the hospital acknowledges each cancellation twice", "each is sent once, and the fee is refunded once",
			r.spoilRequests(doubled, doubled, r.cancelBoth)),
		script("the hospital refuses a booking and an order", "each is parked with its reason, then resent",
			r.spoilRequests(refused, refused, r.book, resend, r.requestedOnce, r.orderTest, resend, r.confirmed), r.cancelBoth),
		script("the hospital is wrong", "a garbled answer is settled by a query; a refused note is parked with its reason, then resent",
			r.spoiled(r.hospitalPort, garbled), r.shows(records, invalidResponse),
			call(func() { r.hospital.RefuseNextDocument(refusal) }), r.write(0), resend, r.delivered()),
		script("the hospital is repetitive", "a doubled acknowledgement answers no other message; a report sent to every node is filed once",
			r.spoiled(r.hospitalPort, doubled), r.repeatReport, r.filedOnce),
		script("the hospital sends an unknown dialect", "refused with its reason; only a supervisor reads it; replayed after a mapping change",
			r.replay, r.filedOnce),
	}
}

// nextReport is a normal result for the first patient.
func (r *run) nextReport() string {
	r.reports++
	return fmt.Sprintf("MSH|^~\\&|LIS|H|||%[1]s||ORU^R01|L%[2]d|P|2.5.1\rPID|1||%[3]s^^^^NI||%[4]s\r"+
		"OBR|1||JY%[2]d|SH^电解质%[2]d号|||%[1]s|||||||||||||||%[1]s||LAB|F|||||||0312&审样例\r"+
		"OBX|1|NM|2823-3^钾^LN||4.2|mmol/L|3.5-5.3|N|||F\r",
		time.Now().Format("20060102150405-0700"), r.reports, r.Card().Number, r.Card().Name)
}

// exchange sends a message to a node and returns the answer.
func (r *run) exchange(ctx context.Context, node int, identity *tls.Config, message string) (string, error) {
	conn, err := (&tls.Dialer{Config: identity}).DialContext(ctx, "tcp", string(r.county.Plan.Nodes[node].HL7))
	if err != nil {
		return "", err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if _, err := conn.Write(frame(message)); err != nil {
		return "", err
	}
	answer, err := readFrame(bufio.NewReader(conn))
	return string(answer), err
}

// send repeats a message, as a hospital does, until it gets the expected acknowledgement.
func (r *run) send(node int, message, code string) action {
	return eventually(func(ctx context.Context) error {
		answer, err := r.exchange(ctx, node, r.hospitalTLS, message)
		if err != nil {
			return err
		}
		return contains("the acknowledgement", answer, "MSA|"+code)
	})
}

func (r *run) sendReport(ctx context.Context) error { return r.send(0, r.nextReport(), "AA")(ctx) }

func (r *run) repeatReport(ctx context.Context) error {
	m := r.nextReport()
	return inOrder(ctx, r.send(0, m, "AA"), r.send(1, m, "AA"), r.send(2, m, "AA"), r.shows(his, "ORU^R01"))
}

// filedOnce looks for the latest report at the kiosk.
func (r *run) filedOnce(ctx context.Context) error {
	title := fmt.Sprintf("电解质%d号", r.reports)
	return inOrder(ctx, r.textedOnce, r.checks(kiosk, "/report", func(p *outsider.Page) error {
		return expect(title+" at the kiosk", strings.Count(p.Text, title), 1)
	}))
}

func (r *run) replay(ctx context.Context) error {
	file := filepath.Join(r.county.Dir, "hospital-profiles.json")
	profiles, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	var entry outsider.Link
	if err := inOrder(ctx, r.send(1, strings.Replace(r.nextReport(), "LAB|F", "LAB|已审核", 1), "AE"),
		r.checks(operator, "/delivery/system/"+his+"?show=refused", func(p *outsider.Page) (err error) {
			entry, err = p.Link("/delivery/message/")
			return err
		})); err != nil {
		return err
	}
	addProfile := func(text string) action {
		return func(context.Context) error {
			return os.WriteFile(file, []byte(strings.Replace(string(profiles), "[", "["+text+",", 1)), 0o600)
		}
	}
	content := "/delivery/content/" + path.Base(entry.Href)
	return inOrder(ctx, r.sees(operator, entry.Href, "已拒收", "OBR-25"),
		r.checks(operator, content, func(p *outsider.Page) error { return expect("an operator's access", p.Status, http.StatusForbidden) }),
		r.sees(supervisor, content, "LAB|已审核"),
		addProfile(`{"name": "lis", "code": {}}`), r.shows(his, "映射文件有错误"),
		addProfile(`{"name": "lis", "application": "LIS", "codes": {"OBR-25": {"已审核": "F"}}}`),
		r.press(operator, entry.Href, "delivery.replay", nil), r.sees(operator, entry.Href, "成功"))
}
