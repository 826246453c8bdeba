package episode

import (
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/stand"
	"xiangyi/protocol/care/chart"
)

const internistName = "曾内科"

// openCase submits the open request form, and pays for the case.
func (j *journey) openCase(action string, values fields) (id string) {
	id = j.request(j.channel, j.address, action, values)
	j.open(casePath(id))
	j.payAndReturn()
	return id
}

func (j *journey) consult() string {
	j.click("图文问诊", internistName)
	id := j.openCase("consult.ask", fields{"text": complaint, "allergies": "无"})
	j.sendFile(j.channel, "photo", noisePhoto(200))
	j.accept(internist, id)
	j.receivesFiles(internist, "image/jpeg")
	j.answer(j.channel)
	return "paid; the doctor got text and photo, answered and closed; the resident read the note and answered the survey"
}

func (j *journey) bloodCount() hospital.Report {
	return stand.BloodCount(j.Card, "LAB-"+j.channel, hospital.UTF8)
}

func (j *journey) readReport() string {
	report := j.bloodCount()
	j.TellHospital("/report", report)
	j.press("report.open", report.Service.Name)
	for _, item := range report.Items {
		j.sees(item.Name, item.Value)
	}
	return "the hospital's blood count was read and " + j.keepReport(report)
}

// keepReport prints the open report at the kiosk, or saves it on the phone, and checks the copy.
func (j *journey) keepReport(report hospital.Report) (how string) {
	if j.channel == kiosk {
		j.PrintReport(j.page, report, len(j.Documents()))
		return "printed"
	}
	j.fill("report.save", nil)
	j.CheckReportPDF(j.page.Body, report)
	return "saved as a PDF"
}

func (j *journey) interpretReport() string {
	j.click(j.bloodCount().Service.Name, "请医生解读", internistName)
	j.accept(internist, j.openCase("consult.interpret", fields{"text": "这个要紧吗"}))
	return "requested and paid; " + j.interpret(j.channel)
}

func (j *journey) renew() string {
	j.discharge("DS-" + j.channel)
	j.open("/consult/doctors/prescription") // the first page would go on with the doctor of the other channel's renewal
	j.click(internistName)
	j.sees("原发性高血压")
	r := renewal{episode: j.episode, id: j.openCase("consult.renew", renewalFields(j.form("consult.renew", "")))}
	r.assess("5")
	j.As(internist).Do("/consult/conclude/"+r.id, "consult.close", nil)
	j.Sign(pharmacist, chart.KindPrescription, r.rx)
	j.sees()
	j.clickTo("/prescription/read/" + r.rx)
	j.sees("请选取药地点")
	j.clickTo(placesPath(r.rx))
	j.press("prescription.choose", j.pharmacy)
	j.sees("请缴药费", "取药码")
	j.payAndReturn()
	j.sees("可以取药了", "取药码")
	j.dispense(j.dispenser, nil)
	j.open("/prescription/read/"+r.rx, "已取药")
	return "found eligible, signed by doctor and pharmacist, paid, and collected once at " + j.pharmacy
}
