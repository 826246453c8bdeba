package wire

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect/internal/httpcall"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol/codec/charset"
)

// Day returns the empty bill of the Beijing date that contains t.
func Day(t time.Time) provider.Bill {
	y, m, d := t.In(provider.Beijing).Date()
	from := time.Date(y, m, d, 0, 0, 0, 0, provider.Beijing)
	return provider.Bill{From: from, To: from.AddDate(0, 0, 1)}
}

// Missing interprets "no such bill", which providers say both before a bill is made and for a day without trades.
// Bills are due by 10:00, so the day counts as empty from 14 hours after its end.
func Missing(b provider.Bill) (provider.Bill, error) {
	if time.Since(b.To) < 14*time.Hour {
		return provider.Bill{}, provider.ErrBillNotReady
	}
	return b, nil
}

// Text decodes a bill. A damaged name of goods must not hold up reconciliation.
func Text(raw []byte) string {
	text, _ := charset.Decode(raw) // a bad byte in a column that is used fails that column's parser
	return text
}

// Unzip reads the wanted files of an archive, up to httpcall.MaxResponse bytes in all.
func Unzip(archive []byte, want func(name string) bool) ([][]byte, error) {
	z, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, fmt.Errorf("open archive: %w", err)
	}
	var files [][]byte
	room := int64(httpcall.MaxResponse)
	for _, f := range z.File {
		if !want(Text([]byte(f.Name))) {
			continue
		}
		r, err := f.Open()
		if err != nil {
			return nil, fmt.Errorf("open archive: %w", err)
		}
		content, err := io.ReadAll(http.MaxBytesReader(nil, r, room))
		_ = r.Close()
		if err != nil {
			return nil, fmt.Errorf("read archive: %w", err)
		}
		room -= int64(len(content))
		files = append(files, content)
	}
	return files, nil
}

// Row maps the named columns to their trimmed cells.
func Row(header, cells []string, columns ...string) (map[string]string, error) {
	if len(cells) != len(header) {
		return nil, fmt.Errorf("%d cells under %d columns", len(cells), len(header))
	}
	row := make(map[string]string, len(columns))
	for _, name := range columns {
		i := slices.IndexFunc(header, func(h string) bool { return strings.TrimSpace(h) == name })
		if i < 0 {
			return nil, fmt.Errorf("column %s is missing", name)
		}
		row[name] = strings.TrimSpace(cells[i])
	}
	return row, nil
}
