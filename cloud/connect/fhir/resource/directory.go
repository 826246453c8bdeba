package resource

import (
	"cmp"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/mask"
)

func validity(p *care.Paper) Object { return Object{"start", p.From, "end", p.Until} }

func organization(v *view, o *care.Organisation) Object {
	ids := List{identifier("organization", string(v.Record)), identifier("uscc", o.Code)}
	for _, p := range companion[care.Dossier](v, 0).Papers {
		ids = append(ids, Object{
			"use", When(p.Ended, "old"),
			"type", concept(local+"CodeSystem/credential", string(p.Sort), ""),
			"system", local + "sid/" + string(p.Sort),
			"value", p.Number,
			"period", validity(&p),
		})
	}
	return Object{
		"identifier", ids,
		"type", List{concept(local+"CodeSystem/organization-type", o.Type, "")},
		"name", o.Name,
		"telecom", List{When(o.Phone != "", Object{"system", "phone", "value", o.Phone})},
		"address", List{Object{"text", o.Address}},
	}
}

// healthcareService lists the 诊疗科目 of an institution's licences, each with its period.
func healthcareService(v *view, o *care.Organisation) Object {
	var specialties List
	for _, p := range companion[care.Dossier](v, 0).Papers {
		for _, code := range p.Subjects {
			specialties = append(specialties, When(!p.Ended, Object{
				"extension", List{extension("licence-period", "valuePeriod", validity(&p))},
				"coding", List{coding(local+"CodeSystem/clinical-subject", code)},
			}))
		}
	}
	return Object{"providedBy", v.institution(v.Record), "specialty", specialties, "name", o.Name}
}

func signers(s *care.StaffMember) int {
	if slices.ContainsFunc(s.Roles, func(r care.Role) bool { return slices.Contains(care.CareTeam, r) }) {
		return 1
	}
	return 0
}

func practitioner(v *view, s *care.StaffMember) Object {
	var qualifications List
	for _, p := range companion[care.Dossier](v, 0).Papers {
		qualifications = append(qualifications, When(!p.Ended, Object{
			"extension", List{extension("organization", "valueReference", v.institution(p.Organisation))},
			"identifier", List{identifier(string(p.Sort), p.Number)},
			"code", concept(local+"CodeSystem/credential", string(p.Sort), ""),
			"period", validity(&p),
		}))
	}
	return Object{
		"extension", List{extension("organization", "valueReference", v.institution(s.Organisation))},
		"identifier", List{identifier("staff", string(v.Record))},
		"active", !s.Suspended && signers(s) > 0,
		"name", List{Object{"text", s.Name}},
		"qualification", qualifications,
	}
}

var genders = map[string]string{"1": "male", "2": "female"}

func patient(v *view, p *care.Person) Object {
	same := companion[care.Same](v, 0)
	link := Object{"other", v.reference("Patient", care.KindResident, same.Person), "type", "replaced-by"}
	var common any
	if v.Pseudonym != nil {
		common = identifier(v.Pseudonym(p))
	}
	identity := Object{
		"identifier", List{common},
		"name", List{Object{"use", "anonymous", "text", mask.Name(p.Name)}},
		"birthDate", p.Birth[:min(len(p.Birth), 4)],
		"deceasedBoolean", When(p.Died != "", true),
	}
	if v.identified() {
		identity = fullIdentity(v, p)
	}
	return append(identity,
		"active", !same.On && !p.Unlisted(),
		"gender", cmp.Or(genders[p.Sex], "unknown"),
		"managingOrganization", v.station(p.Home),
		"link", List{When(same.On, link)})
}
