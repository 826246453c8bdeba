package report

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// Sight is what may be shown of a report.
type Sight uint8

// What may be shown.
const (
	Hidden    Sight = iota // nothing, not even that it exists
	Open                   // the newest version
	Renewing               // an earlier version; the hospital is at a newer one
	Withdrawn              // that the hospital took it back
)

// newest decodes the head of the highest version.
func newest(rec *protocol.Record) (diagnosticreport.Report, error) {
	var out diagnosticreport.Report
	for i := range rec.Heads {
		var r diagnosticreport.Report
		if err := rec.Heads[i].Decode(&r); err != nil {
			return out, err
		}
		if i == 0 || r.Version > out.Version {
			out = r
		}
	}
	return out, nil
}

// released reports whether people may see a version: it is final, reviewed, and
// a doctor dealt with its critical values.
func released(rd protocol.Reader, id care.ID, r *diagnosticreport.Report) (bool, error) {
	if !r.Reviewed() || r.Disputed() {
		return false, nil
	}
	if len(r.Critical) == 0 {
		return true, nil
	}
	return care.Exists(rd, handledRef(id, r.Version))
}

// look gives the version that people may see of a report, and how.
func look(rd protocol.Reader, rec *protocol.Record) (diagnosticreport.Report, Sight, error) {
	r, err := newest(rec)
	if err != nil {
		return r, Hidden, err
	}
	ok, err := released(rd, rec.Ref.ID, &r)
	if err != nil || ok {
		return r, Open, err
	}
	if r.Version == 0 || r.Disputed() {
		return r, Hidden, nil
	}
	earlier, err := versions(rd, rec.Ref)
	if err != nil {
		return r, Hidden, err
	}
	for _, old := range earlier {
		if old.Version >= r.Version {
			continue
		}
		ok, err := released(rd, rec.Ref.ID, &old)
		if err != nil {
			return r, Hidden, err
		}
		if ok && r.Status == diagnosticreport.Cancelled {
			return r, Withdrawn, nil
		}
		if ok {
			return old, Renewing, nil
		}
	}
	return r, Hidden, nil
}

// versions lists every version that is here, newest first. Of two revisions
// with one version the later counts, as it does for Get.
func versions(rd protocol.Reader, ref protocol.Ref) ([]diagnosticreport.Report, error) {
	revs, err := rd.History(ref)
	if err != nil {
		return nil, err
	}
	var out []diagnosticreport.Report
	for _, rev := range slices.Backward(revs) {
		var r diagnosticreport.Report
		if err := rev.Decode(&r); err != nil {
			return nil, err
		}
		out = append(out, r)
	}
	sorting.SortStableFunc(out, func(a, b diagnosticreport.Report) int { return int(min(max(b.Version-a.Version, -1), 1)) })
	return slices.CompactFunc(out, func(a, b diagnosticreport.Report) bool { return a.Version == b.Version && a.Digest == b.Digest }), nil
}

// version finds one version of a report.
func version(rd protocol.Reader, id care.ID, number int64) (diagnosticreport.Report, error) {
	all, err := versions(rd, diagnosticreport.ReportKind.Ref(id))
	if err != nil {
		return diagnosticreport.Report{}, err
	}
	i := slices.IndexFunc(all, func(r diagnosticreport.Report) bool { return r.Version == number })
	if i < 0 {
		return diagnosticreport.Report{}, protocol.ErrNotFound
	}
	return all[i], nil
}

// visible reads a report that somebody asked for by name: theirs, and open.
func visible(rd protocol.Reader, a protocol.Actor, id care.ID) (diagnosticreport.Report, Sight, protocol.Record, error) {
	rec, err := rd.Get(diagnosticreport.ReportKind.Ref(id))
	if isNotFound(err) {
		return diagnosticreport.Report{}, Hidden, rec, noReport()
	}
	if err != nil {
		return diagnosticreport.Report{}, Hidden, rec, err
	}
	r, sight, err := look(rd, &rec)
	if err != nil {
		return r, sight, rec, err
	}
	if err = care.OwnLinked(rd, a, r.Person); err == nil {
		err = care.NeedOpening(rd, a, rec.Head())
	}
	if err != nil {
		return r, sight, rec, err
	}
	if r.Disputed() {
		return r, sight, rec, protocol.Refuse("disputed", "这份报告可能不是您的，医生正在向医院核实").Offer("/report")
	}
	if sight == Hidden {
		return r, sight, rec, notReady()
	}
	return r, sight, rec, nil
}

func noReport() error {
	return protocol.Refuse("no-report", "没有找到这份报告").Offer("/report")
}

func notReady() error {
	return protocol.Refuse("not-ready", "这份报告医院还没有审核完，出来后在“我的报告”里看").Offer("/report")
}
