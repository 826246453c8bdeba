package hospital

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"

	"xiangyi/cmd/sandbox/peer/admin"
)

// Order is a test or check-up that the county ordered.
type Order struct {
	Placer  string   `json:"placer"`
	Filler  string   `json:"filler"`
	Status  string   `json:"status"` // HL7 table 0038: SC, IP, CM or CA
	Service Code     `json:"service"`
	Section string   `json:"section"` // OBR-24
	Start   string   `json:"start"`
	Notes   []string `json:"notes,omitempty"`
	Patient []string `json:"patient"` // the PID segment as it came
}

var (
	errNoOrder     = &refusal{204, "ORC^1^2", "the hospital has no such order"}
	errOrderClosed = &refusal{207, "ORC^1^2", "the order is cancelled or complete"}
)

// Orders lists the orders, oldest first.
func (h *Hospital) Orders() []Order {
	h.mu.Lock()
	defer h.mu.Unlock()
	out := make([]Order, 0, len(h.agenda.Orders))
	for _, o := range h.agenda.Orders {
		out = append(out, *o)
	}
	return out
}

func (a *agenda) order(placer string) *Order {
	for _, o := range a.Orders {
		if o.Placer == placer {
			return o
		}
	}
	return nil
}

func (o *Order) segments(control string) []segment {
	return []segment{
		o.Patient,
		{"ORC", control, escape(o.Placer), o.Filler, "", o.Status},
		{"OBR", "1", escape(o.Placer), o.Filler, join(o.Service.ID, o.Service.Name)},
	}
}

// heardOrder takes an order once, and holds or cancels one until it is sampled.
func (h *Hospital) heardOrder(m *message) ([]segment, error) {
	orc, obr := m.find("ORC"), m.find("OBR")
	switch o, control := h.agenda.order(orc.get(2, 1)), orc.get(1, 1); {
	case orc.get(2, 1) == "":
		return nil, missing("ORC^1^2")
	case (control == "CA" || control == "HD" || control == "RL") && o == nil:
		return nil, errNoOrder
	case control == "CA" && (o.Status == "IP" || o.Status == "CM"):
		return o.segments("UC"), nil
	case control == "CA":
		o.Status = "CA"
		return o.segments("CR"), nil
	case control == "HD" && (o.Status == "SC" || o.Status == "HD"):
		o.Status = "HD"
		return o.segments("HR"), nil
	case control == "RL" && (o.Status == "SC" || o.Status == "HD"):
		o.Status = "SC"
		return o.segments("OR"), nil
	case control != "NW":
		return nil, &refusal{207, "ORC^1^1", "order control is not supported"}
	case o != nil:
		return o.segments("OK"), nil
	case m.find("PID").get(3, 1) == "":
		return nil, missing("PID^1^3")
	case obr.get(4, 1) == "":
		return nil, missing("OBR^1^4")
	}
	o := &Order{
		Placer: orc.get(2, 1), Filler: fmt.Sprintf("ORD%06d", len(h.agenda.Orders)+1), Status: "SC", Patient: m.find("PID"),
		Service: Code{obr.get(4, 1), obr.get(4, 2)}, Section: obr.get(24, 1), Start: m.find("TQ1").get(7, 1),
	}
	for _, s := range m.segments {
		if s[0] == "NTE" {
			o.Notes = append(o.Notes, s.get(3, 1))
		}
	}
	h.agenda.Orders = append(h.agenda.Orders, o)
	return o.segments("OK"), nil
}

func (h *Hospital) heardOrderQuery(m *message) ([]segment, error) {
	qrd := m.find("QRD")
	if qrd.get(10, 1) == "" {
		return nil, missing("QRD^1^10")
	}
	if o := h.agenda.order(qrd.get(10, 1)); o != nil {
		return append([]segment{qrd}, o.segments("SR")...), nil
	}
	return []segment{qrd}, nil
}

// Sample starts an order and tells the county. It returns the control id, for Wait.
func (h *Hospital) Sample(placer string) (control string, err error) { return h.progress(placer, "IP") }

// Complete sends an invented final report for an order. It returns the control id, for Wait.
func (h *Hospital) Complete(placer string) (control string, err error) {
	return h.progress(placer, "CM")
}

func (h *Hospital) progress(placer, status string) (string, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	o := h.agenda.order(placer)
	if o == nil {
		return "", errNoOrder
	} else if o.Status == "CA" || o.Status == "CM" {
		return "", errOrderClosed
	}
	o.Status = status
	kind, body := [3]string{"OMG", "O19", "OMG_O19"}, o.segments("SC")
	if status == "CM" {
		kind, body = [3]string{"ORU", "R01", "ORU_R01"}, h.result(o)
	} else if o.Section == "LAB" {
		kind = [3]string{"OML", "O21", "OML_O21"}
	}
	control := h.nextControl()
	m := &message{charset: UTF8, segments: append([]segment{h.header(kind, control, UTF8, "XIANGYI", "COUNTY")}, body...)}
	if err := h.post(control, kind[0]+"^"+kind[1], m); err != nil {
		return "", err
	}
	return control, h.save()
}

var inventedResults = map[string][]Item{
	"一般检查":  {{Code: Code{"BMI", "体质指数"}, Value: "23.1", Unit: "kg/m2", Range: "18.5-23.9", Flag: "N"}},
	"血细胞分析": {{Code: Code{"HGB", "血红蛋白"}, Value: "135", Unit: "g/L", Range: "115-150", Flag: "N"}},
	"肝功能":   {{Code: Code{"ALT", "丙氨酸氨基转移酶"}, Value: "22", Unit: "U/L", Range: "7-40", Flag: "N"}},
	"肾功能":   {{Code: Code{"CREA", "肌酐"}, Value: "68", Unit: "umol/L", Range: "41-81", Flag: "N"}},
	"空腹血糖":  {{Code: Code{"GLU", "空腹血糖"}, Value: "6.4", Unit: "mmol/L", Range: "3.9-6.1", Flag: "H"}},
}

// result has one panel, and for a check-up one more for each of its items with an invented result.
func (h *Hospital) result(o *Order) []segment {
	panels := []Code{o.Service}
	for _, name := range o.Notes {
		if items := inventedResults[name]; items != nil {
			panels = append(panels, Code{items[0].ID, name})
		}
	}
	now, out := h.o.Now(), []segment{o.Patient}
	for i, panel := range panels {
		out = append(out, fields("OBR", map[int]string{
			1: strconv.Itoa(i + 1), 2: escape(o.Placer), 3: o.Filler, 4: join(panel.ID, panel.Name, "L"),
			7: stamp(now), 18: o.accession(), 22: stamp(now), 24: escape(o.Section), 25: "F", 32: "r01&示例审核",
		}))
		for n, item := range inventedResults[panel.Name] {
			out = append(out, item.segment(n+1, now))
		}
		if inventedResults[panel.Name] == nil {
			out = append(out, fields("OBX", map[int]string{1: "1", 2: "TX", 3: "IMP^结论^L", 5: "示例报告，请按医生建议复查。", 11: "F"}))
		}
	}
	return out
}

func orderRoute(act func(placer string) (string, error)) admin.Route {
	return func(_ context.Context, in json.RawMessage) (any, error) {
		b, err := admin.Read[struct {
			Placer string `json:"placer"`
		}](in)
		if err != nil {
			return nil, err
		}
		control, err := act(b.Placer)
		return map[string]string{"control": control}, err
	}
}
