package nhsa

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"xiangyi/protocol/codec/charset"
)

const (
	download      = "9102"
	maxResultFile = 16 << 20 // bytes, unpacked
)

// Entry is a settlement or cancellation in the institution's books. Amounts are in fen and positive.
type Entry struct {
	ID, Visit, Person          string // setl_id, mdtrt_id, psn_no
	Total, Fund, Account, Cash int64
	Cancellation               bool
}

// Discrepancy is a row of the platform's result file that is not equal on both sides.
type Discrepancy struct {
	ID, Visit, Message string // setl_id, mdtrt_id, and the msgid by which it can be reversed
	Result, Memo       string // stmt_rslt, and the platform's words
}

// CompareEntries (9101, 3202, 9102) submits a day's entries, and returns those that differ. The platform compares all
// schemes of g's institution and clearing agency, so entries must have them all.
func (c *Client) CompareEntries(ctx context.Context, g Group, day time.Time, entries []Entry) ([]Discrepancy, error) {
	who := Caller{Institution: g.Institution, InstitutionName: g.InstitutionName}
	name := g.Institution + strings.ReplaceAll(date(day), "-", "") + ".txt"
	content, net := entryFile(entries)
	packed, err := pack(name, content)
	if err != nil {
		return nil, fmt.Errorf("pack the day's entries: %w", err)
	}
	upload := object{"fsUploadIn": object{"in": packed, "filename": name + ".zip", "fixmedins_code": g.Institution}}
	sent, err := call(ctx, c, who, "", "9101", upload, decodeFile)
	if err != nil {
		return nil, err
	}
	count := len(entries)
	for _, e := range entries {
		if e.Cancellation && c.config.Cancellations == "subtracted" {
			count -= 2
		}
	}
	result, err := call(ctx, c, who, "", "3202", object{"data": object{
		"setl_optins":        g.Clearer,
		"clr_type":           cmp.Or(g.ClearingType, "11"),
		"file_qury_no":       sent.Number,
		"stmt_begndate":      date(day),
		"stmt_enddate":       date(day),
		"medfee_sumamt":      yuan(net.Total),
		"fund_pay_sumamt":    yuan(net.Fund),
		"cash_payamt":        yuan(net.Cash),
		"fixmedins_setl_cnt": count,
	}}, decodeFile)
	if err != nil {
		return nil, err
	}
	const platform = "plc" // the owner of a file that the platform made
	fetch := object{"file_qury_no": result.Number, "filename": result.Name, "fixmedins_code": platform}
	return call(ctx, c, who, "", download, object{"fsDownloadIn": fetch}, decodeDiscrepancies)
}

// entryFile writes the seven columns of 3202, and adds the entries up. A cancellation has negative amounts.
func entryFile(entries []Entry) (content string, net Entry) {
	lines := make([]string, len(entries))
	for i, e := range entries {
		if e.Cancellation {
			e.Total, e.Fund, e.Account, e.Cash = -e.Total, -e.Fund, -e.Account, -e.Cash
		}
		net.Total, net.Fund, net.Cash = net.Total+e.Total, net.Fund+e.Fund, net.Cash+e.Cash
		lines[i] = fmt.Sprintf("%s\t%s\t%s\t%s\t%s\t%s\t%s",
			e.ID, e.Visit, e.Person, yuan(e.Total), yuan(e.Fund), yuan(e.Account), flag(e.Cancellation))
	}
	return strings.Join(lines, "\r\n"), net
}

func pack(name, content string) ([]byte, error) {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	w, err := archive.Create(name)
	if err != nil {
		return nil, err
	}
	if _, err := io.WriteString(w, content); err != nil {
		return nil, err
	}
	if err := archive.Close(); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

type fileInfo struct {
	Number text `json:"file_qury_no"`
	Name   text `json:"filename"`
}

func decodeFile(output json.RawMessage) (fileInfo, error) {
	files, err := rows[fileInfo](output, "fileinfo")
	if err != nil {
		return fileInfo{}, err
	}
	if len(files) != 1 || files[0].Number == "" {
		return fileInfo{}, errors.New("reply has no file_qury_no")
	}
	return files[0], nil
}

func isArchive(body []byte) bool { return bytes.HasPrefix(body, []byte("PK")) }

// decodeDiscrepancies takes the body of a download, which is a ZIP of one text file.
func decodeDiscrepancies(body json.RawMessage) ([]Discrepancy, error) {
	archive, err := zip.NewReader(bytes.NewReader(body), int64(len(body)))
	if err != nil {
		return nil, fmt.Errorf("open the result file: %w", err)
	}
	if len(archive.File) != 1 {
		return nil, fmt.Errorf("the result holds %d files, want one", len(archive.File))
	}
	f, err := archive.File[0].Open()
	if err != nil {
		return nil, fmt.Errorf("open the result file: %w", err)
	}
	defer f.Close()
	content, err := io.ReadAll(io.LimitReader(f, maxResultFile+1))
	if err != nil {
		return nil, fmt.Errorf("unpack the result file: %w", err)
	}
	if len(content) > maxResultFile {
		return nil, &InvalidReply{Words: "医保的对账结果文件超过 16 MB", cause: errors.New("result file is too large")}
	}
	return parseDiscrepancies(content)
}

// parseDiscrepancies reads tab-separated rows without a header: psn_no, mdtrt_id, setl_id, msgid, stmt_rslt,
// refd_setl_flag and memo. Some platforms add their amounts, which are not read.
func parseDiscrepancies(content []byte) (out []Discrepancy, err error) {
	const visit, settlement, message, result, memo = 1, 2, 3, 4, 6
	decoded, _ := charset.Decode(content) // only a memo is not ASCII, and a broken byte shows in it
	decoded = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(decoded)
	for i, line := range strings.Split(decoded, "\n") {
		if strings.TrimSpace(line) == "" {
			continue
		}
		cells := strings.Split(line, "\t")
		cell := func(column int) string {
			if column >= len(cells) {
				return ""
			}
			return clip(text(cells[column]).words(), 200)
		}
		named := cell(visit)+cell(settlement)+cell(message) != ""
		if !named || !resultPattern.MatchString(cell(result)) {
			words := fmt.Sprintf("医保的对账结果文件第 %d 行无法读取：各列应以制表符分隔，第 2 到 4 列是单号，第 5 列是结果代码", i+1)
			return nil, &InvalidReply{Words: words, cause: fmt.Errorf("line %d has no ID or no stmt_rslt", i+1)}
		}
		if !isEqual(cell(result)) {
			out = append(out, Discrepancy{
				ID:      cell(settlement),
				Visit:   cell(visit),
				Message: cell(message),
				Result:  cell(result),
				Memo:    cell(memo),
			})
		}
	}
	return out, nil
}
