package delivery

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/gb18030"
)

// MessagePage is all about a message but its content.
type MessagePage struct {
	Message Message
	Facts   screen.Summary
	Actions []screen.Button
	Expired bool // a node kept its content, for BodyRetention
}

func showMessage(l *care.Look, in MessageInput) (MessagePage, error) {
	m, err := readMessage(l, in.Message)
	if err != nil {
		return MessagePage{}, err
	}
	status, err := findStatus(l, m.System)
	if m.Direction == Outbound {
		m.Copies = 0 // identical attempts are not all logged
	}
	rows := []screen.SummaryRow{
		{Key: "外部系统", Value: status.Title}, {Key: "时间", Value: stamp(m.At)}, {Key: "收发方向", Value: directions[m.Direction]},
		{Key: "消息类型", Value: m.Type}, {Key: "事项", Value: care.KindLabelOf(m.Matter).Name}, {Key: "消息编号", Value: m.ControlID},
		{Key: "发送应用", Value: m.Sender}, {Key: "映射配置", Value: m.Profile},
		{Key: "处理结果||message", Mark: outcomeMarks[m.Outcome]}, {Key: "原因", Value: m.Reason}, {Key: "错误详情", Value: m.Detail},
		{Key: "耗时（毫秒）", Value: fmt.Sprint(m.Millis)}, {Key: "大小（字节）", Value: fmt.Sprint(m.Size)},
		{Key: "收到次数", Value: fmt.Sprint(m.Copies)}, {Key: "重放次数", Value: fmt.Sprint(m.Replays)},
	}
	rows = slices.DeleteFunc(rows, func(r screen.SummaryRow) bool { return r.Mark == nil && (r.Value == "" || r.Value == "0") })
	page := MessagePage{Message: m, Facts: screen.Summary{Rows: rows}, Expired: m.bodyExpired(l.Now())}
	if m.replayable() {
		page.Actions = append(page.Actions, actionButton("重放消息", "refresh-cw", Replay, "message", in.Message))
	}
	if m.Outcome == Refused || m.Outcome == Replaying {
		page.Actions = append(page.Actions, actionButton("不再重放", "x", Dismiss, "message", in.Message))
	}
	hasContent := m.Kept > 0 || m.Node != "" && !page.Expired
	if href := contentPath + string(in.Message); hasContent && l.MayOpen(href) {
		page.Actions = append(page.Actions, screen.Button{Label: "消息原文", Icon: "shield-check", Href: href})
	}
	page.Actions = append(page.Actions, screen.Button{Label: "消息日志", Icon: "inbox", Href: systemPath + string(m.System)})
	return page, err
}

// ContentPage is a message and its response.
type ContentPage struct {
	Text, Response string
	Partial        bool
	Elsewhere      string // the node that has the content, if it is another
}

const maxShown = 4 * ChunkBytes

func showContent(l *care.Look, in MessageInput) (ContentPage, error) {
	m, err := readMessage(l, in.Message)
	if err != nil {
		return ContentPage{}, err
	}
	c, err := contentOf(l, in.Message, &m)
	if errors.Is(err, ErrOtherNode) {
		return ContentPage{Elsewhere: m.Node}, nil
	}
	if err == nil {
		err = checkSource(l, &c)
	}
	if err != nil {
		return ContentPage{}, err
	}
	page := ContentPage{Text: readable(c.Data), Response: readable(c.Response), Partial: len(c.Data) < m.Size}
	if namesProtectedDisease(page.Text + "\n" + page.Response) {
		return ContentPage{}, protectedContent()
	}
	l.Saw(c.Person, 1)
	return page, nil
}

// checkSource applies later destruction and protection to the log's copy. Any protected record of the patient counts,
// because a message quotes more records than the one that caused it.
func checkSource(l *care.Look, c *Content) error {
	if source := cmp.Or(c.About, care.ResidentKind.Ref(c.Person)); source.ID != "" {
		if exists, err := care.Exists(l, source); !exists {
			return cmp.Or[error](err, protocol.Refuse("source-destroyed", "相关记录已销毁，消息原文不再显示"))
		}
	}
	if c.Person == "" {
		return nil
	}
	revisions, err := l.AllAbout(c.Person)
	if slices.ContainsFunc(revisions, func(h protocol.Head) bool { return care.Protected(&h) }) {
		return protectedContent()
	}
	return err
}

func protectedContent() error {
	return protocol.Refuse("special", "这条消息涉及特别保护的疾病，不能在控制台查看")
}

// embedded matches a file in base64, on one line or wrapped.
var embedded = regexp.MustCompile(`[A-Za-z0-9+/=]{60,}(\n[A-Za-z0-9+/=]{60,})*(\n[A-Za-z0-9+/]*={1,2})?`)

const notShown = "[base64]"

// identifying matches identity, card and mobile numbers, but no HL7 time.
var identifying = regexp.MustCompile(`\d{15,}[Xx]?|\b(86)?1[3-9]\d{9}\b`)

// readable gives a message with its documents decoded and its numbers masked.
func readable(raw []byte) string {
	text := embedded.ReplaceAllStringFunc(decodeText(raw), embeddedDocument)
	return identifying.ReplaceAllStringFunc(text, func(n string) string { return strings.Repeat("*", len(n)-4) + n[len(n)-4:] })
}

// embeddedDocument decodes XML only, since no other file can be searched for protected diseases.
func embeddedDocument(encoded string) string {
	raw, _ := base64.StdEncoding.DecodeString(encoded) // of a message that was cut short, the part before the cut
	raw = bytes.TrimLeft(raw, "\ufeff \t\r\n")
	if !bytes.HasPrefix(raw, []byte("<")) {
		return notShown
	}
	return notShown + "\n" + embedded.ReplaceAllString(decodeText(raw), notShown) + "\n"
}

func decodeText(raw []byte) string {
	text := strings.ToValidUTF8(string(raw), "")
	if len(raw)-len(text) >= utf8.UTFMax || !strings.HasPrefix(string(raw), text) { // more than a character cut short
		text, _ = gb18030.Decode(raw)
	}
	return strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
}

var codeAttribute = regexp.MustCompile(`\bcode\s*=\s*["']([^"']*)`)

// namesProtectedDisease reads each field alone, so that a negation in one cannot hide a diagnosis in the next.
func namesProtectedDisease(text string) bool {
	for _, code := range codeAttribute.FindAllStringSubmatch(text, -1) {
		if len(clinical.ProtectedTerms(code[1], true)) > 0 {
			return true
		}
	}
	for line := range strings.Lines(html.UnescapeString(text)) {
		coded := strings.HasPrefix(line, "DG1") || strings.HasPrefix(line, "OBX") && strings.Contains(line, "|C")
		for field := range strings.FieldsFuncSeq(line, func(r rune) bool { return strings.ContainsRune(`|^~&<>"`, r) }) {
			if len(clinical.ProtectedTerms(field, coded)) > 0 {
				return true
			}
		}
	}
	return false
}
