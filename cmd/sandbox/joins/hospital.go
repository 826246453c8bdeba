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

	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/care"
)

// The hospital's two links, as the console names them.
const (
	his     = string(care.Hospital)
	records = string(care.HospitalRecords)
)

func (r *run) hospitalSteps() []scripted.Step {
	resend := func() { inOrder(r.parked(refusal), r.retry) }
	return []scripted.Step{
		step("the hospital is down", "notes, a booking and an order wait visibly, unconfirmed; then all arrive in order",
			r.findSlot, r.hospitalPort.down, r.writeNotes, r.book, r.orderTest, r.unconfirmed, r.deliveredExcept(records),
			r.shows(records, refusesConnections, backlog), r.shows(his, refusesConnections, backlog),
			r.hospitalPort.up, r.delivered, r.confirmed),
		step("the hospital garbles its answers to two cancellations", "queries settle both, and the fee is refunded once",
			r.spoilRequests(garbled, garbled, r.cancelBoth), r.shows(his, invalidResponse, "SQM^S25", "OSQ^Q06")),
		step("the hospital is slow", "a note and a booking miss the 10 s limit and are queried, not resent; an order waits its turn",
			r.spoilRequests(silent, late, r.hospitalPort.inject(silent), r.writeNotes, r.book, r.orderTest, r.confirmed),
			r.delivered, r.hospitalPort.struck, r.shows(records, timedOut, "QRY^T12"), r.shows(his, timedOut)),
		step("the hospital acknowledges each cancellation twice", "each is sent once, and the fee is refunded once",
			r.spoilRequests(doubled, doubled, r.cancelBoth)),
		step("the hospital refuses a booking and an order", "each is parked with its reason, then resent",
			r.spoilRequests(refused, refused, r.book, resend, r.requestedOnce, r.orderTest, resend, r.confirmed), r.cancelBoth),
		step("the hospital is wrong", "a garbled answer is settled by a query; a refused note is parked with its reason, then resent",
			r.spoiled(r.hospitalPort, garbled), r.shows(records, invalidResponse),
			func() { r.hospital.RefuseNextDocument(refusal) }, r.write(0), resend, r.delivered),
		step("the hospital is repetitive", "a doubled acknowledgement answers no other message; a report sent to every node is filed once",
			r.spoiled(r.hospitalPort, doubled), r.repeatReport, r.filedOnce),
		step("the hospital sends an unknown dialect", "refused with its reason; only a supervisor reads it; replayed after a mapping change",
			r.replay, r.filedOnce),
	}
}

// nextReport is a normal result for the first patient.
func (r *run) nextReport() string {
	r.reports++
	return fmt.Sprintf("MSH|^~\\&|LIS|H|||%[1]s||ORU^R01|L%[2]d|P|2.5.1\rPID|1||%[3]s^^^^NI||%[4]s\r"+
		"OBR|1||JY%[2]d|SH^电解质%[2]d号|||%[1]s|||||||||||||||%[1]s||LAB|F|||||||0312&审样例\r"+
		"OBX|1|NM|2823-3^钾^LN||4.2|mmol/L|3.5-5.3|N|||F\r",
		time.Now().Format("20060102150405-0700"), r.reports, r.Card.Number, r.Card.Name)
}

// exchange sends a message to a node and returns the answer.
func (r *run) exchange(node int, identity *tls.Config, message string) (string, error) {
	conn, err := (&tls.Dialer{Config: identity}).DialContext(r.Ctx, "tcp", string(r.County.Plan.Nodes[node].HL7))
	if err != nil {
		return "", err
	}
	defer conn.Close()
	defer context.AfterFunc(r.Ctx, func() { _ = conn.Close() })()
	if _, err := conn.Write(frame(message)); err != nil {
		return "", err
	}
	answer, err := readFrame(bufio.NewReader(conn))
	return string(answer), err
}

// send repeats a message, as a hospital does, until it gets the expected acknowledgement.
func (r *run) send(node int, message, code string) {
	r.Eventually(func() {
		scripted.Contains("the acknowledgement", scripted.Must(r.exchange(node, r.hospitalTLS, message)), "MSA|"+code)
	})
}

func (r *run) sendReport() { r.send(0, r.nextReport(), "AA") }

func (r *run) repeatReport() {
	m := r.nextReport()
	for node := range r.County.Plan.Nodes {
		r.send(node, m, "AA")
	}
	r.shows(his, "ORU^R01")()
}

// filedOnce looks for the latest report at the kiosk.
func (r *run) filedOnce() {
	r.textedOnce()
	r.checks(kiosk, "/report", func(p scripted.Page) { p.Once(fmt.Sprintf("电解质%d号", r.reports)) })
}

func (r *run) replay() {
	file := filepath.Join(r.County.Dir, "hospital-profiles.json")
	profiles := string(scripted.Must(os.ReadFile(file)))
	addProfile := func(text string) {
		scripted.Check(os.WriteFile(file, []byte(strings.Replace(profiles, "[", "["+text+",", 1)), 0o600))
	}
	r.send(1, strings.Replace(r.nextReport(), "LAB|F", "LAB|已审核", 1), "AE")
	var entry string
	r.checks(operator, "/delivery/system/"+his+"?show=refused", func(p scripted.Page) { entry = p.Link("/delivery/message/") })
	r.sees(operator, entry, "已拒收", "OBR-25")
	content := "/delivery/content/" + path.Base(entry)
	r.checks(operator, content, func(p scripted.Page) { scripted.Expect("an operator's access", p.Status, http.StatusForbidden) })
	r.sees(supervisor, content, "LAB|已审核")
	addProfile(`{"name": "lis", "code": {}}`)
	r.shows(his, "映射文件有错误")()
	addProfile(`{"name": "lis", "application": "LIS", "codes": {"OBR-25": {"已审核": "F"}}}`)
	r.submit(operator, entry, "delivery.replay", nil)
	r.sees(operator, entry, "成功")
}
