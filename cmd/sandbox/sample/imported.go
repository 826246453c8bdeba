package sample

import (
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/seal"
)

var importedNumber = demo.Checked("99010119500307905")

// planImport leaves the first village a man from the old system's export, who has not been seen or asked for consent.
func (h *history) planImport() {
	h.at(h.end.Add(-2*time.Second), func() {
		rows := []table.Row{
			{Line: 1, Cells: []string{"姓名", "身份证号", "过敏史", "慢性病", "长期用药"}},
			{Line: 2, Cells: []string{"何示福", importedNumber, "青霉素", "高血压、房颤", "华法林2.5mg qd"}},
		}
		operator, home := staff("operator"), h.stations[0]
		row, err := listedRow(rows)
		if err != nil {
			h.err = err
			return
		}
		digest := seal.Sum([]byte(importedNumber)).String()
		id := h.do(h.county.site, operator, bulkimport.ActStart, bulkimport.StartInput{Table: "residents", Digest: digest, Content: digest, Rows: 1})
		h.do(h.county.site, operator, bulkimport.ActImportRow, bulkimport.RowInput{Import: id, Home: home.name, Row: row})
		done := bulkimport.ProgressInput{Import: id, Phase: bulkimport.Running, Counts: bulkimport.Counts{Added: 1}, Last: true}
		h.do(h.county.site, operator, bulkimport.ActProgress, done)
		h.sync(home)
	})
}

// listedRow reads a residents' sheet of headings and one row, as an upload does.
func listedRow(rows []table.Row) (bulkimport.ListedRow, error) {
	t, err := bulkimport.Named("residents", staff("operator").Role)
	if err != nil {
		return bulkimport.ListedRow{}, err
	}
	heading, err := t.Find(rows)
	if err != nil {
		return bulkimport.ListedRow{}, err
	}
	sheet, err := t.ResidentSheet(heading, rows[0].Cells)
	if err != nil {
		return bulkimport.ListedRow{}, err
	}
	entry := &t.Entries(heading, rows)[0]
	row := sheet.Row(entry)
	return row, entry.Err
}
