package platform

import (
	"cmp"
	"strings"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/codec/cda"
	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/codec/idnumber"
)

var errNoCode = protocol.Refuse("no-code", "机构没有统一社会信用代码，平台不会接受。请在“机构”里填写后再送一次")

// registration composes the message about an institution, clinician or resident, if one is due.
func (p *Platform) registration(r protocol.Reader, it connect.Item) (_ []*message, err error) {
	m := &message{id: record.DocumentID(it.Rev)}
	switch kind := it.Ref.Kind; {
	case kind != care.KindResident && kind != care.KindSame:
		err = p.licensee(r, it, m)
	case !p.Mapping.sends("person"):
	case kind == care.KindSame:
		err = p.link(r, it, m)
	default:
		err = p.person(r, it, m)
	}
	if err != nil || m.subject == nil {
		return nil, err
	}
	return []*message{m}, nil
}

// licensee describes an institution or clinician as they are now, once the newest revision is reached.
func (p *Platform) licensee(r protocol.Reader, it connect.Item, m *message) error {
	rec, err := r.Get(it.Ref)
	if err != nil || rec.Head().Rev != it.Rev && !it.Sent {
		return err
	}
	holder, staff := it.Ref.ID, it.Ref.Kind == care.KindStaff
	if it.Ref.Kind == care.KindDossier {
		of, id, _ := strings.Cut(string(it.Ref.ID), ".")
		holder, staff = care.ID(id), of == "staff"
	}
	switch {
	case staff && p.Mapping.sends("staff"):
		m.update, err = p.registered(r, care.StaffKind.Ref(holder), care.StaffDossier(holder))
		return cmp.Or(err, p.clinician(r, holder, m))
	case !staff && p.Mapping.sends("organisation"):
		m.update, err = p.registered(r, care.OrganisationKind.Ref(holder), care.OrganisationDossier(holder))
		return cmp.Or(err, p.institution(r, holder, m))
	}
	return nil
}

func (p *Platform) institution(r protocol.Reader, id care.ID, m *message) error {
	o, err := care.ReadOrNone(r, care.OrganisationKind, id)
	if err != nil || o.Name == "" {
		return err
	}
	if o.Code == "" {
		return errNoCode
	}
	in, err := inForce(r, care.OrganisationDossier(id), care.Licence)
	if err != nil {
		return err
	}
	entered, err := delivery.HasPaper(r, care.OrganisationDossier(id), care.Licence)
	in.Active = in.Active || !entered // it is at work, and its licence's period stays empty
	in.Code, in.Name, in.Address, in.Phone = p.Mapping.code("organisation", o.Code), o.Name, o.Address, o.Phone
	m.subject = in
	return err
}

// clinician describes a doctor or pharmacist. It leaves out other staff, except to end the registration of somebody
// who has lost the role.
func (p *Platform) clinician(r protocol.Reader, id care.ID, m *message) error {
	s, err := care.ReadOrNone(r, care.StaffKind, id)
	if err != nil {
		return err
	}
	sort, practises := delivery.LicenceOf(&s)
	entered, err := delivery.HasPaper(r, care.StaffDossier(id), sort)
	switch atWork := practises && !s.Suspended; {
	case err != nil:
		return err
	case atWork && !entered && sort == care.Pharmacy:
		return delivery.ErrNoCertificate
	case atWork && !entered:
		return delivery.ErrNoLicence
	case !m.update && (!practises || !entered):
		return nil
	}
	in, err := inForce(r, care.StaffDossier(id), sort)
	if err != nil {
		return err
	}
	employer, err := care.ReadOrNone(r, care.OrganisationKind, cmp.Or(s.Organisation, p.Organisation))
	if err != nil {
		return err
	}
	if employer.Code == "" {
		return errNoCode
	}
	out := hip.Provider{
		ID:        p.Mapping.code("staff", string(id)),
		Name:      s.Name,
		Title:     s.Title,
		From:      in.From,
		Until:     in.Until,
		Active:    in.Active && practises && !s.Suspended,
		Suspended: practises && s.Suspended,
		At:        hip.Institution{Code: p.Mapping.code("organisation", employer.Code), Name: employer.Name},
	}
	if n, err := idnumber.Parse(p.Mapping.Codes["staff_identity"][string(id)]); err == nil {
		out.Number, out.Sex = string(n), n.Sex().Code()
		out.Birth, _ = time.Parse(time.DateOnly, n.Birth().String())
	}
	m.subject = out
	return nil
}

// firstWithCode is an organisation or, if it has no unified social credit code, the county's hospital.
func (p *Platform) firstWithCode(r protocol.Reader, id care.ID) (cda.Organisation, error) {
	for _, at := range []care.ID{cmp.Or(id, p.Organisation), p.Organisation} {
		if o, err := care.ReadOrNone(r, care.OrganisationKind, at); err != nil || o.Code != "" {
			return cda.Organisation{Code: p.Mapping.code("organisation", o.Code), Name: o.Name}, err
		}
	}
	return cda.Organisation{}, errNoCode
}

// inForce says from when to when a paper of a sort holds that holds now; the newest, if none does.
func inForce(r protocol.Reader, dossier protocol.Ref, sort care.PaperSort) (out hip.Institution, err error) {
	d, err := care.ReadOrNone(r, care.DossierKind, dossier.ID)
	today := r.Now().In(care.Zone).Format(time.DateOnly)
	for i := range d.Papers {
		if paper := &d.Papers[i]; paper.Sort == sort && !out.Active {
			out.From, _ = time.Parse(time.DateOnly, paper.From)
			out.Until, _ = time.Parse(time.DateOnly, paper.Until) // none: it has no end
			out.Active = paper.Holds(today)
		}
	}
	return out, err
}
