package sample

import (
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// refusalCode is on the page that refuses a member of staff.
var refusalCode = regexp.MustCompile(`编号 ([a-z-]+)`)

// checkOffers follows every link that the portal offers to each local role of 石坝镇. None may be refused, and each form
// must be of an action that the user may run, for a place of their own.
func checkOffers(t *testing.T, h *history) {
	var stop, order foundForm
	for _, role := range care.LocalRoles {
		who := h.employ(role, "c2")
		check(t, h.err)
		var others []string
		h.view(h.county.site, func(r protocol.Reader) error {
			reach, err := care.ReachOf(r, who.ID, who.Role)
			for _, place := range find(h, h.county.site, care.OrganisationKind, care.AllOrganisations) {
				if !reach.Has(place.Ref.ID) {
					others = append(others, string(place.Ref.ID))
				}
			}
			return err
		})
		opened := 0
		v := h.signIn(t, h.county.site, care.Portal, who)
		v.crawl(t, h, crawlPlan{starts: []string{"/"}, pages: v.pages(h), visitsEach: 12}, func(l followedLink, p *formclient.Page) {
			if p.Status != http.StatusOK {
				t.Errorf("%s: %s offers %s (%s), which answers %s", role, l.from, l.Href, l.Text, refusalCode.FindString(p.Text))
				return
			}
			opened++
			if f, _ := p.Form("/do/prescription.stop-batch"); f != nil {
				stop = foundForm{v, l.Href, f}
			}
			if f, _ := p.Form("/do/" + sendOrder); f != nil && role == care.Pharmacist {
				order = foundForm{v, l.Href, f}
			}
			p.Links = append(p.Links, filterChoices(p)...)
			for _, f := range p.Forms {
				if why := h.objection(t, who, f, others); why != "" {
					t.Errorf("%s: %s offers %s, %s", role, l.Href, f.Action, why)
				}
			}
		})
		if opened < 10 {
			t.Errorf("%s opened only %d pages", role, opened)
		}
	}
	checkOrderReachesCounty(t, h, order)
	if stop.form == nil {
		t.Fatal("the township's pharmacist is offered no batch to stop")
	}
	answer, err := stop.Submit(t.Context(), stop.form, map[string]string{"batch": stop.form.Choices("batch")[1], "why": "外观异常"})
	check(t, err)
	if answer.Status != http.StatusOK || !answer.Says("解除停售") {
		t.Errorf("stopping a batch answers %s", answer.Short())
	}
}

const sendOrder = "prescription.send-order"

// checkOrderReachesCounty sends the township's order form, and looks for the order as the county hospital's pharmacist.
func checkOrderReachesCounty(t *testing.T, h *history, order foundForm) {
	if order.form == nil {
		t.Fatal("the township's pharmacist is offered no order form")
	}
	answer, err := order.Submit(t.Context(), order.form, map[string]string{"medicine": "valsartan-80", "packs": "7"})
	check(t, err)
	if answer.Status != http.StatusOK {
		t.Fatalf("ordering answers %s", answer.Short())
	}
	issue, err := h.signIn(t, h.county.site, care.Portal, pharmacist).Open(t.Context(), "/prescription/transfers/c2")
	check(t, err)
	if !issue.Says("缬沙坦") {
		t.Errorf("the county hospital does not see the order: %s", issue.Short())
	}
}

// filterChoices are the addresses to which the drop-down filters of a page lead.
func filterChoices(p *formclient.Page) (links []formclient.Link) {
	for _, f := range p.Forms {
		if f.Action != "/seek" && f.Method != http.MethodGet {
			continue
		}
		for _, x := range f.Fields {
			for _, value := range x.Options {
				links = append(links, formclient.Link{Href: "?" + url.Values{x.Name: {value}}.Encode(), Text: "filter"})
			}
		}
	}
	return links
}

// objection says why a form is of no use to a user, for whom the other places are out of reach.
func (h *history) objection(t *testing.T, who care.Actor, f *formclient.Form, others []string) string {
	name, isAction := strings.CutPrefix(f.Action, "/do/")
	if !isAction {
		return ""
	}
	for _, x := range f.Fields {
		counterparty := name == sendOrder && x.Name == "supplier" // the rehearsal checks it
		if x.Sent && !counterparty && slices.Contains(others, x.Value) {
			return "whose " + x.Name + " is " + x.Value
		}
	}
	action, _ := h.county.engine.Action(protocol.ActionName(name))
	sent := map[string][]string{}
	for _, x := range f.Fields {
		hostsOwn := x.Name == "key" || x.Name == "next" || strings.HasPrefix(x.Name, "_")
		if x.Sent && !hostsOwn {
			sent[x.Name] = append(sent[x.Name], x.Value)
		}
	}
	if !slices.Contains(action.Roles, who.Role) {
		return "which is for other roles"
	}
	if h.county.engine.BeyondReach(t.Context(), who)(action.Name) {
		return "which is beyond reach"
	}
	input, err := action.FromForm(sent)
	if err != nil { // it has yet to be filled in
		return ""
	}
	answers, err := h.county.engine.Rehearse(t.Context(), []care.Request{{Actor: verified(who), Name: action.Name, Input: input}})
	if err != nil {
		return "which fails: " + err.Error()
	}
	no, refused := protocol.AsRefusal(answers[0])
	if refused && slices.Contains([]protocol.Code{"county-wide", "township-wide", "other-employer", "no-supplier"}, no.Code) {
		return "which is refused as " + string(no.Code)
	}
	return ""
}
