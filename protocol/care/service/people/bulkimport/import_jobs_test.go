package bulkimport_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/bulkimport"
)

func TestImportPageKnowsWhetherItsJobIsAlive(t *testing.T) {
	c := newCounty(t)
	t.Cleanup(func() { bulkimport.OpenJobs(services(), time.Time{}) }) // other tests share the roster
	jobs := bulkimport.OpenJobs(services(), c.Now())
	c.Advance(time.Second)
	id := c.County().Do(operator, bulkimport.ActStart, bulkimport.StartInput{Table: "residents", Content: t.Name(), Rows: 9}).About.ID
	progress := func() {
		c.Advance(time.Second)
		c.County().Do(operator, bulkimport.ActProgress, bulkimport.ProgressInput{Import: id, Phase: bulkimport.Running})
	}
	want := func(when string, runsHere, stalled bool) {
		t.Helper()
		page := caretest.Show[bulkimport.ImportPage](c.County(), operator, bulkimport.ViewImport, bulkimport.ImportQuery{Import: id})
		equal(t, when, [2]bool{page.RunsHere, page.Stalled}, [2]bool{runsHere, stalled})
	}

	jobs.Begin(id, bulkimport.Running)
	want("running", true, false)
	jobs.End(id, bulkimport.Running, false, c.Now())
	want("after a failure", false, true)
	progress()
	want("resumed on another node", false, false)
	c.Advance(time.Second)
	bulkimport.OpenJobs(services(), c.Now())
	want("after a restart", false, true)
	progress()
	want("another node goes on after the restart", false, false)
	c.Advance(3 * time.Minute)
	want("that node is silent", false, true)
}
