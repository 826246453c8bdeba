package cluster

import (
	"errors"
	"net/http"
	"slices"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/licensing"
	"xiangyi/protocol/care/service/visits/appointment"
)

// found answers the tool by which a county gets its first accounts. There are none before, so ownerOnly
// guards it instead of a login. It does all or, said again, the rest; the people come last,
// and only then the baseline of the access tables, the fee policy and the rule on prescribers' registrations, which a
// running county must not get this way.
func (n *Node) found(w http.ResponseWriter, r *http.Request) {
	var in nodeapi.Founding
	if err := json.UnmarshalRead(http.MaxBytesReader(w, r.Body, 64<<10), &in); err != nil {
		http.Error(w, "this is no list of people", http.StatusBadRequest)
		return
	}
	people, err := protocol.Encode(&identity.Founding{People: in.People})
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	hospital := catalogue.OrganisationInput{ID: nodeapi.FoundingPlace, Name: in.Hospital, Type: catalogue.TypeCounty}
	for _, q := range slices.Concat([]care.Request{catalogue.Place(hospital)}, catalogue.Functions(), identity.Initial(), appointment.Questions(),
		[]care.Request{{Actor: care.Machine("setup"), Name: identity.FoundCounty, Input: people}, privacy.Baseline(n.portal.Roster),
			prescription.NationalFeePolicy(), licensing.RequireOfPrescribers()}) {
		_, err := n.portal.Do(r.Context(), q)
		refusal, refused := protocol.AsRefusal(err)
		switch {
		case refused:
			http.Error(w, n.portal.Words.Text(screen.English, refusal.Words, refusal.Args...), http.StatusConflict)
			return
		case errors.Is(err, protocol.ErrNotLeader):
			http.Error(w, "no node leads now: see that more than half of the nodes run, and try again", http.StatusServiceUnavailable)
			return
		case err != nil:
			n.Log.Error("the county is not founded", "action", string(q.Name), "err", err)
			http.Error(w, "it may or may not be done: say it again; the log says why", http.StatusInternalServerError)
			return
		}
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write([]byte("{}")) // the tool may have gone
}
