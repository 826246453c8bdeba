package privacy

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
)

type oneRequest struct {
	Request care.ID `json:"request"`
}

// chores are the county's: what is to be destroyed next, approved or after its three years, requests that nobody answered in time, and partnerships that end.
func chores(all inventory, roster []care.Service) func(protocol.Reader) ([]care.Request, error) {
	lists := []func(protocol.Reader) ([]care.Request, error){all.underWay, all.sweep, lateRequests, partnersDue(roster)}
	return func(r protocol.Reader) (out []care.Request, err error) {
		if r.Site() != protocol.County {
			return nil, nil
		}
		for _, due := range lists {
			some, err := due(r)
			if err != nil {
				return nil, err
			}
			out = append(out, some...)
		}
		return out, nil
	}
}

func lateRequests(r protocol.Reader) (out []care.Request, err error) {
	late, err := care.All(r, datarequest.RequestKind, datarequest.RequestsByState.Where(string(datarequest.Open)).Before(r.Now()))
	for _, f := range late {
		told, err := care.Exists(r, overdueTask(f.Ref.ID))
		if err != nil {
			return nil, err
		}
		if told {
			continue
		}
		raw, err := protocol.Encode(oneRequest{f.Ref.ID})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("privacy"), Name: "privacy.overdue", Input: raw, Key: "overdue:" + string(f.Ref.ID)})
	}
	return out, err
}

// overdue puts a late request before a supervisor.
func overdue() care.Action {
	return care.Do(care.Action{
		Name: "privacy.overdue", Title: "请求超过答复期限", Roles: []care.Role{care.System},
		Purpose: care.ForRights, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in oneRequest) error {
		q, _, err := care.Read(d, datarequest.RequestKind, in.Request)
		if err != nil || q.State != datarequest.Open {
			return err
		}
		t := care.Task{Reason: "request-overdue", For: care.Supervisor, Site: q.Site, About: datarequest.RequestKind.Ref(in.Request), Person: q.Person, Path: "/privacy/requests/" + string(in.Request),
			Words: "有居民对个人信息提出的请求超过 15 个工作日没有答复，请马上督促或代为答复"}
		return t.Open(d, overdueTask(in.Request).ID)
	})
}

func overdueTask(request care.ID) protocol.Ref {
	return care.TaskKind.Ref("overdue-" + request)
}
