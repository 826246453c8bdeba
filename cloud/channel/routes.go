package channel

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/records/report"
)

// Route is one operation. The wildcards of its path, its query and its body are named as the engine's input is.
//
// No route takes free text. One that did would need the web host's screening of refused forms for an emergency.
type Route struct {
	Method, Path string
	Query        []string // optional parameters
	Body         string   // the only member of the JSON body

	// Consents must stand. The pages show residents their own records without them, but here a third party gets the data.
	Consents []care.ConsentPurpose

	Action  protocol.ActionName // run before the view; empty for a GET
	creates string              // the view's input that takes the ID of the action's record; empty: the action's own input
	View    protocol.ActionName
	present presenter
}

var (
	basic  = []care.ConsentPurpose{care.ConsentBasic}
	health = []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth}
)

// Routes are all operations but the exchange of a JWT.
var Routes = []Route{
	{Method: "GET", Path: "departments", Consents: basic, View: "appointment.departments", present: as(departments)},
	{Method: "GET", Path: "departments/{department}/days", Consents: basic, View: "appointment.days", present: as(days)},
	{
		Method: "GET", Path: "departments/{department}/days/{date}", Consents: basic,
		View: "appointment.sessions", present: as(schedulesOfDay),
	},
	{
		Method: "GET", Path: "doctors", Query: []string{"department"}, Consents: basic,
		View: "appointment.doctors", present: as(doctors),
	},
	{Method: "GET", Path: "doctors/{doctor}/schedules", Consents: basic, View: "appointment.doctor", present: as(schedulesOfDoctor)},
	{Method: "GET", Path: "schedules/{session}/slots", Consents: basic, View: "appointment.slots", present: as(slots)},

	{Method: "GET", Path: "appointments", Consents: basic, View: "appointment.mine", present: as(appointments)},
	{
		Method: "POST", Path: "appointments", Body: "slot", Consents: basic,
		Action: "appointment.book", creates: "appointment", View: "appointment.one", present: as(oneAppointment),
	},
	{Method: "GET", Path: "appointments/{appointment}", Consents: basic, View: "appointment.one", present: as(oneAppointment)},
	{
		Method: "POST", Path: "appointments/{appointment}/cancel", Consents: basic,
		Action: "appointment.cancel", View: "appointment.one", present: as(oneAppointment),
	},

	{Method: "GET", Path: "tasks", Consents: health, View: parts.WaitingView, present: as(tasks)},

	{Method: "GET", Path: "reports", Consents: health, View: "report.mine", present: as(reports)},
	{Method: "GET", Path: "reports/{report}", Consents: health, View: "report.read", present: as(oneReport)},
	{
		Method: "POST", Path: "reports/{report}/open", Consents: health,
		Action: "report.open", View: "report.read", present: as(oneReport),
	},
	{
		Method: "POST", Path: "reports/{report}/pdf", Consents: health,
		Action: "report.save", creates: "print", View: report.File, present: reportPDF,
	},
}

// fields are the input of an action or view.
type fields map[string]string

func (route *Route) input(r *http.Request) (in fields, err error) {
	in = fields{}
	for name, values := range r.URL.Query() {
		if !slices.Contains(route.Query, name) {
			return nil, protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试").OnField(name)
		}
		in[name] = values[0]
	}
	for part := range strings.SplitSeq(route.Path, "/") {
		if name := strings.Trim(part, "{}"); name != part {
			in[name] = r.PathValue(name)
		}
	}
	if route.Body != "" {
		in[route.Body], err = readField(r, route.Body)
	} else if r.ContentLength > 0 {
		err = protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
	}
	return in, err
}

// presenter turns a view's value into a response's body.
type presenter func(a *API, shown any) (any, error)

func as[View, Body any](convert func(*API, View) Body) presenter {
	return func(a *API, shown any) (any, error) {
		view, ok := shown.(View)
		if !ok {
			return nil, fmt.Errorf("the view shows a %T, not a %T", shown, view)
		}
		return convert(a, view), nil
	}
}

// list is the body of a route that lists.
type list[T any] struct {
	Items []T `json:"items"`
}

// each converts a slice. An empty result encodes as [], not null.
func each[From, To any](all []From, convert func(From) To) []To {
	out := make([]To, len(all))
	for i := range all {
		out[i] = convert(all[i])
	}
	return out
}
