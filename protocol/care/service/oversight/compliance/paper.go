package compliance

import (
	"archive/zip"
	"bytes"
	_ "embed"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol/care"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
)

// A file for an auditor is a zip of spreadsheets. manifest.txt has the SM3 of each, and the county signs it:
// manifest.sig is DER, so that standard tools check it with authority.pem (README.txt says how).

const (
	manifestName = "manifest.txt"
	manifestHead = "xiangyi/compliance/1"
	keysName     = "keys.json" // how the county's key was handed over, if it was
	// mostUnpacked bounds what is read of a file that somebody hands in.
	mostUnpacked = 512 << 20
)

//go:embed howto.txt
var howTo string

// Signer signs as the county. seal.PrivateKey is one.
type Signer interface {
	Sign(rand io.Reader, msg []byte) ([]byte, error)
}

// File packs and signs a report. authority is the certificate of the county's key, PEM; without one the file is
// checked by xyctl alone. words say which keys the county had before.
func (r *Report) File(key Signer, rand io.Reader, authority []byte, words ...proof.Handover) (care.File, error) {
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	add := func(name string, data []byte) error {
		w, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: r.Made})
		if err == nil {
			_, err = w.Write(data)
		}
		return err
	}
	manifest := fmt.Sprintf("%s\nfrom %s\nto %s\nmade %s\nby %s\naccess %s\n", manifestHead, r.From, r.To, r.Made.UTC().Format(time.RFC3339), r.By, r.Access)
	listed := func(name string, data []byte) error {
		manifest += fmt.Sprintf("%s  %s\n", seal.Sum(data), name)
		return add(name, data)
	}
	err := errors.Join(listed("README.txt", []byte(howTo)), listed("authority.pem", authority))
	if len(words) > 0 && err == nil {
		var text []byte
		if text, err = json.Marshal(words); err == nil {
			err = listed(keysName, text)
		}
	}
	for i := 0; i < len(r.Accounts) && err == nil; i++ {
		var sheet []byte
		if sheet, err = sheetOf(&r.Accounts[i]); err == nil {
			err = listed(fmt.Sprintf("%02d-%s.csv", i+1, r.Accounts[i].Name), sheet)
		}
	}
	if err != nil {
		return care.File{}, err
	}
	signature, err := key.Sign(rand, []byte(manifest))
	if err != nil {
		return care.File{}, err
	}
	err = errors.Join(add(manifestName, []byte(manifest)), add("manifest.sig", signature), z.Close())
	return care.File{Name: "合规审计-" + r.From + "-" + r.To + ".zip", Type: "application/zip", Data: out.Bytes()}, err
}

func sheetOf(a *care.Account) ([]byte, error) {
	var out bytes.Buffer
	out.WriteString("\ufeff") // spreadsheets know UTF-8 by it
	w := csv.NewWriter(&out)
	for _, row := range append([][]string{{a.Title}, a.Columns}, a.Rows...) {
		for i, cell := range row {
			if strings.ContainsAny(cell[:min(1, len(cell))], "=+-@\t\r") {
				row[i] = "'" + cell // what people wrote is no formula
			}
		}
		if err := w.Write(row); err != nil {
			return nil, err
		}
	}
	w.Flush()
	return out.Bytes(), w.Error()
}

// signed reports whether a key signed a list, or one that it vouched for.
func signed(manifest string, files map[string][]byte, key seal.PublicKey) bool {
	var words []proof.Handover
	if text := files[keysName]; text != nil && json.Unmarshal(text, &words) != nil {
		return false
	}
	keys, err := proof.KeysOf(key, words)
	_, rest, _ := strings.Cut(manifest, "\nmade ")
	day, _, _ := strings.Cut(rest, "\n")
	made, told := time.Parse(time.RFC3339, day)
	return errors.Join(err, told) == nil && keys.Verify(made, []byte(manifest), files["manifest.sig"]) == nil
}

// ErrAltered is a file that is not as the county signed it.
var ErrAltered = errors.New("the file is not as the county signed it")

// CheckFile is nil when a file is whole and as the county signed it. It gives what it says of itself.
func CheckFile(data []byte, key seal.PublicKey) (about string, err error) {
	z, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return "", fmt.Errorf("%w: it is no zip file", ErrAltered)
	}
	files, left := map[string][]byte{}, int64(mostUnpacked)
	for _, f := range z.File {
		r, err := f.Open()
		if err != nil {
			return "", fmt.Errorf("%w: %s cannot be read", ErrAltered, f.Name)
		}
		b, err := io.ReadAll(io.LimitReader(r, left+1))
		if left -= int64(len(b)); err != nil || left < 0 || files[f.Name] != nil {
			return "", fmt.Errorf("%w: %s cannot be read, or is there twice", ErrAltered, f.Name)
		}
		files[f.Name] = b
	}
	manifest := string(files[manifestName])
	if !signed(manifest, files, key) || !strings.HasPrefix(manifest, manifestHead+"\n") {
		return "", fmt.Errorf("%w: its list is not signed by this key", ErrAltered)
	}
	listed := 0
	for _, line := range strings.Split(strings.TrimSpace(manifest), "\n") {
		digest, name, is := strings.Cut(line, "  ")
		if !is {
			about += line + "\n"
			continue
		}
		if listed++; files[name] == nil || seal.Sum(files[name]).String() != digest {
			return "", fmt.Errorf("%w: %s was changed or removed", ErrAltered, name)
		}
	}
	if listed != len(files)-2 { // but for the list and its signature
		return "", fmt.Errorf("%w: there are files that are not on its list", ErrAltered)
	}
	return about, nil
}
