package hospital

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/codec/hl7"
)

const maxPatientIDs = 8

// namesStudy reports whether an OBX carries a Study Instance UID instead of a result.
func namesStudy(obx *hl7.Segment) bool {
	return slices.Contains([]string{"113014", "110180"}, code(obx, 3)) && obx.At(3, 1, 3, 1) == "DCM"
}

// study reads where a panel's images are. A malformed reference never refuses the report: its page says so instead.
func (g *group) study(category diagnosticreport.Category) diagnosticreport.Study {
	// DICOM allows 64 bytes. What is cut here stays too long to match anything.
	bounded := func(s string) string { return strings.ToValidUTF8(s[:min(len(s), 80)], "") }
	s := diagnosticreport.Study{
		UID:       bounded(cmp.Or(lines(g.zds.Text(1)), lines(g.ipc.Text(3)), g.studyUID)),
		Accession: bounded(lines(g.ipc.Text(1))),
	}
	if s.Accession == "" && (category == diagnosticreport.Imaging || s.UID != "") { // laboratories use OBR-18 otherwise
		s.Accession = bounded(lines(g.obr.Text(18)))
	}
	if !s.Named() {
		return s
	}
	for _, id := range slices.Concat(g.zds.Field(2), g.pid.Field(3)) {
		number, document := lines(id.Text(1)), slices.Contains([]string{"NI", "NNCHN", "PPN", "MI", "06", "07"}, id.Text(5))
		if number != "" && !document && !isNumber(number) && id.Text(4) != authority && len(s.PatientIDs) < maxPatientIDs {
			s.PatientIDs = append(s.PatientIDs, bounded(number))
		}
	}
	return s
}
