package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/gb18030"
	"xiangyi/protocol/codec/hl7"
)

// hl7Result is one message of `hl7 check`.
type hl7Result struct {
	Type      string      `json:"type"`
	ControlID string      `json:"control_id"`
	Profile   string      `json:"profile"`
	Answer    hl7.AckCode `json:"answer"` // empty for a response, which gets none
	Response  string      `json:"response,omitempty"`
	Error     string      `json:"error,omitempty"`
	Mapped    []string    `json:"mapped,omitempty"`
	Notes     []string    `json:"notes,omitempty"`
	Steps     []hl7Step   `json:"steps"`
}

type hl7Step struct {
	Action protocol.ActionName      `json:"action"`
	Input  json.RawMessage          `json:"input"`
	Alerts []diagnosticreport.Alert `json:"alerts,omitempty"`
}

// hl7Refused counts messages. It is a finding, so xyctl exits with 1.
type hl7Refused int

func (n hl7Refused) Error() string { return fmt.Sprintf("%d of the messages would be refused", int(n)) }
func (hl7Refused) Unwrap() error   { return errFalse }

func hl7Check(out io.Writer, args []string) error {
	flags := flag.NewFlagSet("hl7 check", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	path := flags.String("profiles", "", "the file of mapping profiles")
	asJSON := flags.Bool("json", false, "write one JSON object a message")
	var files []string
	for len(args) > 0 {
		if err := flags.Parse(args); err != nil {
			return err
		}
		if args = flags.Args(); len(args) > 0 {
			files, args = append(files, args[0]), args[1:]
		}
	}
	if len(files) != 1 {
		return errors.New("name one FILE of HL7 v2 messages, or - for standard input")
	}
	profiles, err := profile.Load(*path)
	if err != nil {
		return err
	}
	messages, err := readHL7File(files[0])
	if err != nil {
		return err
	}
	var refused hl7Refused
	for _, raw := range messages {
		result := checkHL7(raw, profiles)
		if result.Error != "" {
			refused++
		}
		if err := result.write(out, *asJSON); err != nil {
			return err
		}
	}
	if refused > 0 {
		return refused
	}
	return nil
}

// readHL7File takes messages with any line ends, with or without MLLP frames and a batch envelope.
func readHL7File(path string) (messages [][]byte, err error) {
	file := os.Stdin
	if path != "-" {
		if file, err = os.Open(path); err != nil {
			return nil, err
		}
		defer file.Close()
	}
	data, err := io.ReadAll(io.LimitReader(file, hl7.MaxMessage+1))
	switch {
	case err != nil:
		return nil, err
	case len(data) > hl7.MaxMessage:
		return nil, fmt.Errorf("%s is larger than %d MiB", path, hl7.MaxMessage>>20)
	case len(bytes.TrimSpace(data)) == 0:
		return nil, fmt.Errorf("%s is empty", path)
	case bytes.IndexByte(data[:min(len(data), 8)], 0) >= 0:
		return nil, fmt.Errorf("%s is UTF-16 or binary: save it as UTF-8 or GB 18030", path)
	}
	return hl7.SplitBatch([]byte(strings.NewReplacer("\v", "\r", "\x1c", "\r").Replace(string(data)))), nil
}

// checkHL7 allows for a sample that an editor saved as UTF-8 although its system sends GBK.
func checkHL7(raw []byte, profiles *profile.Set) hl7Result {
	p := profiles.Sender(raw)
	resaved := p != nil && strings.HasPrefix(p.Charset, "GB") && utf8.Valid(raw) &&
		bytes.ContainsFunc(raw, func(r rune) bool { return unicode.Is(unicode.Han, r) })
	if resaved {
		raw, _ = gb18030.Encode(string(raw))
	}
	out := describeHL7(hospital.Check(context.Background(), raw, profiles, time.Now()))
	if resaved {
		out.Notes = append(out.Notes, "this file is UTF-8 and was read as such; on the wire the profile requires "+p.Charset)
	}
	return out
}

func describeHL7(r hospital.Reading) hl7Result {
	out := hl7Result{Type: r.Type, ControlID: r.ControlID, Profile: r.Profile, Answer: r.Code, Mapped: r.Mapped, Steps: []hl7Step{}}
	switch p := r.Problem; {
	case !r.Code.OK():
		where := ""
		if p.Segment != "" {
			where = strings.TrimSuffix(fmt.Sprintf(" at %s[%d]-%d", p.Segment, p.Nth, p.Field), "-0")
		}
		out.Error = fmt.Sprintf("%d %s%s: %s", int(p.Code), p.Code, where, p.Text)
	case r.Ignored:
		out.Notes = append(out.Notes, "the profile ignores this message type")
	case strings.HasPrefix(r.Type, "SIU^S1"):
		out.Notes = append(out.Notes, "if SCH-1 or SCH-2 names a booking of the county, the message acts on that booking")
	case len(r.Steps) == 0 && r.Response == "":
		out.Notes = append(out.Notes, "nothing would be stored")
	}
	if out.Response = r.Response; r.Response != "" {
		out.Answer = ""
	}
	if r.Sender == "XIANGYI" {
		out.Notes = append(out.Notes, "MSH-3 names the county, but the message was read as one from the hospital")
	}
	for _, s := range r.Steps {
		input, _ := protocol.Encode(s.Input) // Check has refused what cannot be encoded
		step := hl7Step{Action: s.Action, Input: json.RawMessage(input)}
		if incoming, ok := s.Input.(*diagnosticreport.Incoming); ok {
			if step.Alerts = report.AlertsOf(incoming); incoming.Reviewer == "" {
				out.Notes = append(out.Notes, "report "+incoming.Number+" does not count as reviewed: the resident would not see it")
			}
		}
		out.Steps = append(out.Steps, step)
	}
	return out
}

func (r *hl7Result) write(out io.Writer, asJSON bool) error {
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	if asJSON {
		return encoder.Encode(r)
	}
	say := func(label string, lines ...string) {
		for _, line := range lines {
			fmt.Fprintln(out, label+strings.Join(strings.FieldsFunc(line, unicode.IsControl), " "))
		}
	}
	verdict := cmp.Or(string(r.Answer), "response, "+r.Response)
	say("", strings.TrimSpace(fmt.Sprintf("%s %s, profile %s: %s %s", r.Type, r.ControlID, r.Profile, verdict, r.Error)))
	say("mapped: ", r.Mapped...)
	say("note: ", r.Notes...)
	encoder.SetIndent("", "  ")
	for _, step := range r.Steps {
		if err := encoder.Encode(step); err != nil {
			return err
		}
	}
	return nil
}
