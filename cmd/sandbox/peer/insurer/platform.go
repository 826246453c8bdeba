// Package insurer simulates the national medical insurance platform behind Guangdong's gateway, on its wire protocol.
// It shares no code with the connector. Like the platform it promises no idempotence: it settles a second
// registration of the same visit again. Its shares are invented, and are no region's policy.
package insurer

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"
)

// The fictional county's gateway.
const (
	Path    = "/ebus/gdyb_api/prd/hsa/hgs/"
	Account = "example_hosp"
	Area    = "990101"
)

// Uninsured is a name under which the platform finds only lapsed insurance.
const Uninsured = "未参保"

// Marks within a national code.
const (
	Restricted = "LMT" // covered only if the institution approves the line; so are all herbs
	Delisted   = "OLD" // its line is accepted, left to the patient, and answered with a memo and a warning
)

// warningNode is the node of an output that is sent as the reply's warn_msg.
const warningNode = "warning"

// Dialect selects among the variants that provinces use. The zero value is the most common one.
type Dialect struct {
	Diagnoses2203A bool
	NoSignIn       bool
	Strings        bool   // infcode and amounts are JSON strings, and 3201 answers in six digits
	Cancellations  string // in 3201: "" counts them, "subtracted", or "separate" by refd_setl_flag
	TraceCodes     string // "" for an array, "object" or "flat"
	InstitutionPct int64  // of each bill, borne by the institution
}

// Platform is an http.Handler. Set its fields before the first request.
type Platform struct {
	Dialect Dialect
	Now     func() time.Time // of settlements; signatures go by the machine's clock

	secret, file string
	mu           sync.Mutex
	books        Books
}

// Open starts a platform. With a file it keeps its books there.
func Open(secret, file string) (*Platform, error) {
	p := &Platform{Now: time.Now, secret: secret, file: file, books: Books{
		Messages: map[string]bool{}, Sessions: map[string]string{}, Numbers: map[string]bool{},
		Visits: map[string]*Visit{}, Sales: map[string]Sale{}, Calls: map[string]int{},
		People: map[string]Person{}, Files: map[string]string{}, Catalogue: map[string]string{}, Departments: map[string]string{},
	}}
	if file == "" {
		return p, nil
	}
	raw, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(raw, &p.books)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("read the insurer's books: %w", err)
	}
	return p, nil
}

// Books returns a copy of what the platform holds.
func (p *Platform) Books() (b Books) {
	p.mu.Lock()
	defer p.mu.Unlock()
	raw, _ := json.Marshal(p.books) // plain data
	_ = json.Unmarshal(raw, &b)
	return b
}

var noncePattern = regexp.MustCompile(`^[0-9A-Za-z]{6,32}$`)

func (p *Platform) signed(h http.Header) bool {
	timestamp, nonce := h.Get("x-tif-timestamp"), h.Get("x-tif-nonce")
	seconds, err := strconv.ParseInt(timestamp, 10, 64)
	want := fmt.Sprintf("%x", sha256.Sum256([]byte(timestamp+p.secret+nonce+timestamp)))
	return err == nil && time.Since(time.Unix(seconds, 0)).Abs() < 10*time.Minute && noncePattern.MatchString(nonce) &&
		h.Get("x-tif-paasid") == Account && strings.EqualFold(h.Get("x-tif-signature"), want)
}

func (p *Platform) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodPost || path.Dir(r.URL.Path)+"/" != Path {
		http.NotFound(w, r)
		return
	}
	if !p.signed(r.Header) {
		http.Error(w, `{"errcode":2003,"errmsg":"签名验证失败"}`, http.StatusForbidden)
		return
	}
	var request object
	decoder := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<20))
	decoder.UseNumber()
	err := decoder.Decode(&request)
	p.mu.Lock()
	defer p.mu.Unlock()
	var output object
	if err == nil {
		output, err = p.answer(path.Base(r.URL.Path), request)
	}
	now := strings.Replace(p.Now().In(beijing).Format("20060102150405.000"), ".", "", 1)
	reply := object{
		"infcode": 0, "err_msg": nil, "warn_msg": nil, "output": output,
		"inf_refmsgid": p.books.next(Area + now[:14]), "refmsg_time": now, "respond_time": now,
	}
	if warning, warned := output[warningNode]; warned {
		reply["warn_msg"] = warning
		delete(output, warningNode)
	}
	if err != nil {
		reply["infcode"], reply["err_msg"] = -1, err.Error()
	}
	if p.Dialect.Strings {
		reply["infcode"] = fmt.Sprint(reply["infcode"])
	}
	if err := p.save(); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	if archive, isFile := output[archiveNode].([]byte); isFile {
		w.Header().Set("Content-Type", "application/octet-stream")
		_, _ = w.Write(archive) // the caller may have gone
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(reply) // the caller may have gone
}

func (p *Platform) save() error {
	if p.file == "" {
		return nil
	}
	var raw bytes.Buffer
	if err := json.NewEncoder(&raw).Encode(p.books); err != nil {
		return err
	}
	if err := os.WriteFile(p.file+".new", raw.Bytes(), 0o600); err != nil {
		return err
	}
	return os.Rename(p.file+".new", p.file)
}

var messagePattern = regexp.MustCompile(`^H[0-9]{11}[0-9]{14}[0-9]{4}$`)

func (p *Platform) answer(infno string, request object) (object, error) {
	if err := request.require(envelopeFields); err != nil {
		return nil, err
	}
	c := call{input: request.node("input"), institution: request.text("fixmedins_code"), message: request.text("msgid")}
	c.operator = c.institution + "/" + request.text("opter")
	diagnoses := "2203"
	if p.Dialect.Diagnoses2203A {
		diagnoses = "2203A"
	}
	handle := map[string]func(call) (object, error){
		"9001": p.signIn, "1901": p.codeList, "1101": p.identify, "2201": p.register, diagnoses: p.diagnose,
		"2204": p.charge, "2205": p.withdrawFees, "2202": p.unregister, "2206": p.estimate, "2207": p.settle,
		"2208": p.cancel, "2601": p.reverse, "5203": p.read, "3201": p.totals,
		"3505": p.sale(false), "3506": p.sale(true), "3507": p.deleteSale,
		"2001": p.entitlement, "5301": p.chronicCovers, "5302": p.chosenClinics, "1317": p.readCatalogue,
		"9101": p.upload, "3202": p.details, "9102": p.download, "3301": p.mapCatalogue, "3401": p.addDepartment,
		"3402": p.changeDepartment,
	}[infno]
	signedIn := p.books.Sessions[c.operator] != "" && p.books.Sessions[c.operator] == request.text("sign_no")
	switch {
	case handle == nil || infno != request.text("infno"):
		return nil, errors.New("交易编号不存在")
	case !messagePattern.MatchString(c.message) || !strings.HasPrefix(c.message, c.institution):
		return nil, errors.New("发送方报文ID或定点医药机构编号格式错误")
	case p.books.Messages[c.message]:
		return nil, errors.New("发送方报文ID重复")
	case !signedIn && !p.Dialect.NoSignIn && infno != "9001" && infno != "1901":
		return nil, errors.New("操作员未签到")
	}
	p.books.Messages[c.message] = true
	for name, fields := range inputFields[strings.TrimSuffix(infno, "A")] {
		rows := c.input.rows(name)
		if len(rows) == 0 {
			return nil, fmt.Errorf("节点[%s]不能为空", name)
		}
		for _, row := range rows {
			if err := row.require(fields); err != nil {
				return nil, err
			}
			if row.text("psn_no") != "" && request.text("insuplc_admdvs") != Area {
				return nil, errors.New("参数[insuplc_admdvs]与参保地不符")
			}
		}
	}
	p.books.Calls[infno]++
	c.data = c.input.node("data")
	return handle(c)
}

// call is a request whose required fields are present.
type call struct {
	institution, operator, message string
	input, data                    object
}
