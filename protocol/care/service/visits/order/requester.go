package order

import (
	"fmt"
	"hash/crc32"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
)

// mayOrder refuses a county doctor who does not treat the patient. An order gives a care relationship, so neither a
// stated reason nor an earlier order counts: a doctor could otherwise grant or prolong their own access.
func mayOrder(r protocol.Reader, roster []care.Service, who care.Actor, person care.ID) error {
	if who.Role != care.CountyDoctor {
		return nil
	}
	person, err := care.Main(r, person)
	if err != nil {
		return err
	}
	others := slices.DeleteFunc(slices.Clone(roster), func(s care.Service) bool { return s.Name == "order" })
	treats, err := care.LooksAfter(care.Unmasked(r), others, who, person)
	if err != nil {
		return err
	}
	if !treats || r.Site() != protocol.County {
		return protocol.Refuse("not-attending", "只能给挂号、问诊、会诊或转诊到您这里的患者开检查单")
	}
	me, err := staffMember(r, who.ID)
	if err != nil {
		return err
	}
	return care.Qualified(r, who.ID, me.Organisation, r.Now())
}

// mayWithdraw keeps a county doctor to their own orders. They decline the others, with a reason.
func mayWithdraw(s *servicerequest.ServiceRequest, who care.Actor) bool {
	return slices.Contains(stationUsers, who.Role) || who.Role == care.CountyDoctor && who.ID == s.Requester
}

func needSecondDoctor(s *servicerequest.ServiceRequest, who care.Actor) error {
	if who.ID == s.By {
		return protocol.Refuse("own-order", "自己开的检查单要由别的医生审签").Offer(requestPath(s))
	}
	return nil
}

// askRequester opens a task for the doctor who placed the order, if one did.
func askRequester(d *care.Deed, s *servicerequest.ServiceRequest, t topic) error {
	if s.Requester == "" {
		return askStationDoctor(d, s, t)
	}
	task := taskOf(s, t)
	task.Staff = s.Requester
	return task.Open(d, taskIDOf(s, t))
}

func askStationDoctor(d *care.Deed, s *servicerequest.ServiceRequest, t topic) error {
	by, err := staffMember(d, s.By)
	if err != nil {
		return err
	}
	if !slices.Contains(by.Roles, care.Doctor) {
		return nil
	}
	t.role = care.Doctor
	task := taskOf(s, t)
	task.Staff, task.Site = s.By, s.Site
	if s.Site == protocol.County { // they ordered in the portal
		if task.Site, err = care.StationOf(d, s.By); err != nil {
			return err
		}
	}
	var scopes []protocol.Scope
	if task.Site != "" {
		scopes = append(scopes, protocol.SiteScope(task.Site))
	}
	return task.Open(d, taskIDOf(s, t), scopes...)
}

// announceResult opens a task for each version of a report that is final or critical, or that follows a final one.
func announceResult(d *care.Deed, s *servicerequest.ServiceRequest, report care.ID, result Result) error {
	t := taskResult
	if result.Critical {
		t = taskCritical
	} else if !result.Final && s.Status != servicerequest.Completed {
		return nil
	}
	return askRequester(d, s, t.ofVersion(report, result.Version))
}

// ofVersion gives each version of a report a task of its own.
func (t topic) ofVersion(report care.ID, version int64) topic {
	t.name += care.ID(fmt.Sprintf("%08x", crc32.ChecksumIEEE(fmt.Append(nil, report, "/", version))))
	return t
}

// announceCancellation is silent if the requester cancelled the order themselves, or the patient's care has ended.
func announceCancellation(d *care.Deed, s *servicerequest.ServiceRequest) error {
	w, err := care.ReadOrNone(d, WithdrawalKind, s.ID)
	if err != nil {
		return err
	}
	if w.By == s.By || s.Cause == causeEnded {
		return nil
	}
	return askRequester(d, s, taskDropped)
}
