package payment

import (
	"context"
	"errors"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	service "xiangyi/protocol/care/service/visits/payment"
)

// catalogueBatch keeps a request of 3301 within the 40,000 characters of an input.
const catalogueBatch = 50

// advanceFiling uploads a place's department, or the next batch of its catalogue. Neither moves money, so a call whose
// reply is lost is repeated.
func (c *channel) advanceFiling(ctx context.Context, at protocol.Ref) error {
	var f service.Filing
	var who nhsa.Caller
	var pending []service.CatalogueEntry
	err := connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) (err error) {
		if f, err = care.ReadOrNone(r, service.FilingKind, at.ID); err != nil {
			return err
		}
		if !f.Active {
			return nil
		}
		if err := care.MayGive(r, service.Insurer); err != nil {
			return err
		}
		if _, who.InstitutionName, err = institutionOf(r, f.Place); err != nil {
			return err
		}
		pending, err = f.Pending(r)
		return err
	})
	if err != nil || !f.Active {
		return err
	}
	who.Institution = f.Institution
	if f.Type == service.FilingDepartment {
		err = c.uploadDepartment(ctx, who, &f)
	} else {
		f.Active = len(pending) > catalogueBatch
		err = c.uploadCatalogue(ctx, who, &f, pending[:min(len(pending), catalogueBatch)])
	}
	if err != nil {
		return err
	}
	f.Step++
	return c.do(ctx, service.ActFiling, service.FilingStep{Filing: f})
}

func (c *channel) uploadDepartment(ctx context.Context, who nhsa.Caller, f *service.Filing) error {
	d := f.Department
	founded, err := time.ParseInLocation(time.DateOnly, d.Founded, care.Zone)
	if err != nil {
		return errors.New("the department has no founding date")
	}
	department := nhsa.Department{
		Head:        d.Head,
		Phone:       d.Phone,
		Founded:     founded,
		Doctors:     d.Doctors,
		Pharmacists: d.Pharmacists,
		Nurses:      d.Nurses,
		Technicians: d.Technicians,
	}
	f.Active = false
	err = c.National.UploadDepartment(ctx, who, department)
	words, final := finalAnswer(err)
	if !final {
		return err
	}
	// The words of a refusal do not tell a department that the platform has already from a fault, but a change does.
	err = c.National.ChangeDepartment(ctx, who, department)
	again, final := finalAnswer(err)
	if !final {
		return err
	}
	if again != words {
		words += "（科室信息变更：" + again + "）"
	}
	f.Refuse("", words)
	return nil
}

// uploadCatalogue sends a refused batch again row by row, because the platform's words do not name the row.
func (c *channel) uploadCatalogue(
	ctx context.Context, who nhsa.Caller, f *service.Filing, batch []service.CatalogueEntry,
) error {
	if len(batch) == 0 {
		return nil
	}
	var entries []nhsa.CatalogueEntry
	for _, e := range batch {
		entries = append(entries, nhsa.CatalogueEntry(e))
	}
	err := c.National.UploadCatalogue(ctx, who, f.At, entries)
	switch words, final := finalAnswer(err); {
	case err == nil:
		f.Accept(batch)
	case !final:
		return err
	case len(batch) == 1:
		// The words of a refusal do not tell a repeat after a lost reply from a conflict, so ask what the platform holds.
		switch held, err := c.National.HoldsMapping(ctx, who, f.At, entries[0]); {
		case err != nil:
			f.Refuse(batch[0].Name, words+"（未能查询医保平台已有的对照，请稍后重新上传）")
		case held:
			f.Accept(batch)
		default:
			f.Refuse(batch[0].Name, words)
		}
	default:
		for i := range batch {
			if err := c.uploadCatalogue(ctx, who, f, batch[i:i+1]); err != nil {
				return err
			}
		}
	}
	f.After = batch[len(batch)-1].Key()
	return nil
}
