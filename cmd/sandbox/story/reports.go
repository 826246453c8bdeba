package story

import (
	"bytes"
	"context"
	_ "embed"
	"encoding/base64"
	"errors"
	"fmt"
	"path"
	"strings"
	"time"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/codec/hl7"
)

// These steps write their own HL7, in forms that the hospital simulator only passes on.

//go:embed pathology.pdf
var pathologyPDF []byte

const allClear = "都在参考范围内"

// unflaggedPanels sends two panels of one report apart, without any flag.
func unflaggedPanels(ctx context.Context, t *tale) (string, error) {
	now := democlock.Now()
	err := errors.Join(
		t.sendResult(ctx, now, orderSegment("LAB-3", "LIV^肝功能", now),
			"OBX|1|NM|ALT^丙氨酸氨基转移酶||486|U/L|男:9-50 女:7-40||||F",
			"OBX|2|NM|ADA^腺苷脱氨酶||18|U/L|||||F"),
		t.sendResult(ctx, now.Add(time.Second), orderSegment("LAB-3", "OB^便潜血", now),
			"OBX|1|ST|OB^潜血||阳性(+)||阴性||||F"))
	if err != nil {
		return "", err
	}
	_, err = t.readsReport(ctx, "肝功能、便潜血", "3 项里有 2 项要留意", "486", "偏高", "未评估")
	return "both panels show; two items are marked from their ranges, one without a range reads not assessed", err
}

// sameTimeCorrection corrects a normal potassium to a critical one without changing the report time.
func sameTimeCorrection(ctx context.Context, t *tale) (string, error) {
	now := democlock.Now()
	order := orderSegment("LAB-4", "K^血钾复查", now)
	err := errors.Join(
		t.sendResult(ctx, now, order, "OBX|1|NM|K^钾||4.1|mmol/l|3.5~5.3||||F"),
		t.sendResult(ctx, now.Add(time.Second), order, "OBX|1|NM|K^钾||7.1|mmol/l|3.5~5.3||||C"))
	if err != nil {
		return "", err
	}
	if p, err := t.atDesk.Open(ctx, "/report"); err != nil || p.OK() != nil || p.URL.Path != "/report" {
		if err := t.county.SignIn(ctx, t.atDesk, t.a.Desk, "doctor1"); err != nil {
			return "", err
		}
	}
	var p *outsider.Page
	err = until(ctx, soon, func() (string, error) {
		first, err := t.atDesk.Open(ctx, "/")
		if err != nil {
			return "", err
		}
		for _, l := range first.LinksTo("/report/staff/") {
			if strings.HasSuffix(l.Href, "LAB-4") && first.Says("危急值") {
				p, err = t.atDesk.Open(ctx, l.Href)
				return "", err
			}
		}
		return "the doctor's first page says: " + first.Short(), nil
	})
	if err != nil {
		return "", err
	}
	if _, err := t.readsReport(ctx, "血钾复查", "旧结果"); err != nil {
		return "", err
	}
	f, err := p.Form("/do/report.handle")
	if err != nil {
		return "", err
	}
	handled := map[string]string{"outcome": "已联系本人，已转诊或呼叫 120", "note": "已电话联系本人，马上去县医院急诊"}
	if _, err = t.atDesk.Submit(ctx, f, handled); err != nil {
		return "", err
	}
	_, err = t.readsReport(ctx, "血钾复查", "7.1", "危急", "已更正")
	return "the doctor got an urgent task; the kiosk called 4.1 outdated, and shows 7.1 since it was handled", err
}

// pdfReport sends a report that is only a PDF, and fetches it from the doctor's page.
func pdfReport(ctx context.Context, t *tale) (string, error) {
	now := democlock.Now()
	obx := "OBX|1|ED|DOC^病理报告||^AP^PDF^Base64^" + base64.StdEncoding.EncodeToString(pathologyPDF) + "||||||F"
	if err := t.sendResult(ctx, now, orderSegment("LAB-5", "PATH^胃镜活检病理", now), obx); err != nil {
		return "", err
	}
	return "the kiosk says not assessed; the desk shows the same bytes", until(ctx, soon, func() (string, error) {
		p, err := t.readsReport(ctx, "胃镜活检病理", "未评估", "用手机看原件")
		if err == nil {
			p, err = t.atDesk.Open(ctx, "/report/staff/"+path.Base(p.URL.Path))
		}
		if err != nil {
			return "", err
		}
		_, frame, found := strings.Cut(string(p.Body), `<iframe src="`)
		if !found {
			return "the page has no PDF: " + p.Short(), nil
		}
		address, _, _ := strings.Cut(frame, "#")
		file, err := t.atDesk.Open(ctx, address)
		if err == nil && (file.Type != "application/pdf" || !bytes.Equal(file.Body, pathologyPDF)) {
			err = fmt.Errorf("got %d bytes of %s", len(file.Body), file.Type)
		}
		return "", err
	})
}

// readsReport opens a report at A's kiosk. It must say all of want, and give no all-clear.
func (t *tale) readsReport(ctx context.Context, title string, want ...string) (*outsider.Page, error) {
	p, err := t.findReport(ctx, title)
	if err != nil {
		return nil, err
	}
	for _, words := range want {
		if !p.Says(words) || p.Says(allClear) {
			return nil, fmt.Errorf("want %q and no all-clear in: %s", words, p.Text)
		}
	}
	return p, nil
}

func orderSegment(number, service string, at time.Time) string {
	return fmt.Sprintf("OBR|1||%s|%s|||%s|||||||||||||||%s||LAB|F|||||||J07&邬示例",
		number, service, hl7.FormatTime(at.Add(-2*time.Hour)), hl7.FormatTime(at))
}

// sendResult has the hospital send an ORU about the villager.
func (t *tale) sendResult(ctx context.Context, sent time.Time, segments ...string) error {
	card := t.cards[villager]
	message := fmt.Sprintf("MSH|^~\\&|LIS|H|||%s||ORU^R01|%d|P|2.4||||||UNICODE UTF-8\rPID|1||%s^^^^IdentifyNO||%s\r%s",
		hl7.FormatTime(sent), sent.UnixNano(), card.Number, card.Name, strings.Join(segments, "\r"))
	_, err := outsider.Tell[outsider.Told](ctx, string(t.county.Plan.Hospital.Admin), "/message", map[string]string{"text": message})
	return err
}
