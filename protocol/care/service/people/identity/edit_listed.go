package identity

import (
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/residentlist"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/normal"
)

const maxListedDetail = 60 // characters

// numberGaps are dropped from a record number, as by an import, which finds residents by it.
var numberGaps = strings.NewReplacer(" ", "", "-", "", ",", "")

// ListedDetails are the details of a Correction that usually come from an imported list.
type ListedDetails struct {
	Given         bool   `json:"listed,omitzero"` // otherwise they stay
	RecordNumber  string `json:"record_number,omitzero"`
	InsuranceType string `json:"insurance_type,omitzero"`
	Contract      string `json:"contract,omitzero"`
	ContractUntil string `json:"contract_until,omitzero" form:"day"`
}

func listedFields(p *care.Person) []screen.Field {
	states := append([]screen.Option{{Label: "—"}}, optionsOf(care.ContractStates)...)
	return []screen.Field{
		{Name: "record_number", Label: "健康档案编号", Value: p.RecordNumber, Optional: true, Width: 20},
		{Name: "insurance_type", Label: "医保类型", Value: p.InsuranceType, Optional: true, Width: 20},
		{Name: "contract", Label: "家庭医生签约", Type: "select", Value: p.Contract, Options: states, Optional: true, Width: 20},
		{Name: "contract_until", Label: "签约到期日", Type: "date", Value: p.ContractUntil, Optional: true},
	}
}

// changes lists the details that differ from a person's. It checks only those, since a list may have given longer ones.
func (in ListedDetails) changes(p *care.Person) (changed []residentlist.Detail, _ error) {
	if !in.Given {
		return nil, nil
	}
	if in.Contract != "" && care.CodedLabel(care.ContractStates, in.Contract) == "" {
		return nil, protocol.Refuse("contract-unknown", "请选择签约状态").OnField("contract")
	}
	if in.ContractUntil != "" {
		var err error
		if in.ContractUntil, err = normal.Day(in.ContractUntil); err != nil {
			return nil, protocol.Refuse("day-wrong", "日期请写成 2027-12-31").OnField("contract_until")
		}
	}
	for _, f := range []struct{ input, detail, typed, stored string }{
		{"record_number", "recordNumber", numberGaps.Replace(normal.Text(in.RecordNumber)), p.RecordNumber},
		{"insurance_type", "insurance", strings.TrimSpace(in.InsuranceType), p.InsuranceType},
		{"contract", "contract", in.Contract, p.Contract},
		{"contract_until", "contractUntil", in.ContractUntil, p.ContractUntil},
	} {
		if f.typed == f.stored {
			continue
		}
		if utf8.RuneCountInString(f.typed) > maxListedDetail {
			return nil, protocol.Refuse("too-long", "这一项最多 %d 个字", maxListedDetail).OnField(f.input)
		}
		changed = append(changed, residentlist.Detail{Field: f.detail, Value: f.typed})
	}
	return changed, nil
}

// correctLinked writes the changes to the open record, and to each linked one that has such a detail: of linked records,
// the first value counts.
func correctLinked(d *care.Deed, person care.ID, changed []residentlist.Detail) error {
	records, err := care.StoredRecords(d, person)
	if err != nil {
		return err
	}
	if len(records) < 2 {
		return nil
	}
	for i := range records {
		p, corrected, differs := &records[i].Value, records[i].Value, false
		residentlist.Apply(&corrected, changed)
		for _, f := range residentlist.Fields {
			if holds := *f.Of(p) != "" || records[i].Ref.ID == person; holds && *f.Of(p) != *f.Of(&corrected) {
				*f.Of(p), differs = *f.Of(&corrected), true
			}
		}
		if !differs {
			continue
		}
		if err := putStored(d, records[i].Ref.ID, p); err != nil {
			return err
		}
	}
	return nil
}
