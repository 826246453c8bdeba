package menu

import "xiangyi/protocol/care"

// MaxDaily is the most daily entries of a post, beside the home page.
const MaxDaily = 8

// daily lists the pages that each post uses every day, in working order.
var daily = map[Post][]string{
	{care.Doctor, care.Desk}: {
		"/appointment/today", "/identity/find", "/prescription/counter", "/prescription/injections",
		"/report", "/followup", "/prescription/stock", "/payment/till",
	},
	{care.CountyDoctor, care.Portal}: {
		"/appointment/my-day", "/consult/workbench", "/appointment/requests", "/order/work",
		"/report", "/prescription", "/referral/list", "/identity/find",
	},
	{care.Scheduler, care.Portal}: {
		"/appointment/requests", "/appointment/displaced", "/appointment/bookings", "/appointment/schedules",
		"/consult/centre", "/referral/list", "/identity/find",
	},
	{care.Pharmacist, care.Portal}: {
		"/prescription/queue", "/prescription/counter", "/prescription/shipments", "/prescription/stock",
		"/medicine", "/payment/till", "/prescription/reviewed",
	},
	{care.Finance, care.Portal}: {
		"/payment/statements", "/payment/till", "/payment/orders", "/payment/month", "/payment/claims", "/payment/codes",
	},
	{care.Supervisor, care.Portal}: {
		"/dashboard", "/dashboard/findings", "/safety", "/identity/emergencies",
		"/prescription/appraisals", "/record/quality", "/privacy/requests", "/fleet/health",
	},
	{care.Director, care.Portal}: {"/dashboard", "/payment/revenue", "/payment/claims"},
	{care.Operator, care.Portal}: {
		"/fleet/health", "/delivery", "/equipment", "/stations", "/identity/staff", "/fleet",
	},
	{care.Security, care.Portal}: {
		"/audit", "/identity/emergencies", "/privacy/openings", "/audit/bulk",
		"/identity/staff", "/signature/keys", "/privacy/tables", "/safety",
	},
	{care.Auditor, care.Portal}: {
		"/audit", "/identity/emergencies", "/privacy/openings", "/privacy/shares", "/compliance",
	},

	{care.Nurse, care.Desk}:   {"/prescription/injections", "/identity/find", "/printing", "/safety", "/catalogue/prices"},
	{care.Cashier, care.Desk}: {"/payment/till", "/payment/debts", "/identity/find", "/printing", "/catalogue/prices"},

	// A village doctor away from the station, and county staff who visit one.
	{care.Doctor, care.Portal}: {
		"/identity/find", "/exam", "/report", "/prescription", "/consult/list", "/referral/list", "/followup",
	},
	{care.CountyDoctor, care.Desk}: {"/identity/find", "/exam", "/report", "/prescription", "/referral/list"},
	{care.Scheduler, care.Desk}:    {"/consult/centre", "/referral/list", "/identity/find"},
	{care.Pharmacist, care.Desk}: {
		"/prescription/queue", "/prescription/counter", "/prescription/stock", "/medicine", "/payment/till",
	},
	{care.Finance, care.Desk}:    {"/payment/till", "/catalogue/prices"},
	{care.Supervisor, care.Desk}: {"/safety", "/followup/rates", "/equipment", "/identity/find"},
	{care.Operator, care.Desk}:   {"/equipment", "/catalogue/terminals", "/printing", "/roll"},
	{care.Director, care.Desk}:   {"/safety"},
	{care.Nurse, care.Portal}:    {"/safety"},
	{care.Cashier, care.Portal}:  {"/safety"},
	{care.Security, care.Desk}:   {"/audit/bulk", "/safety"},
	{care.Auditor, care.Desk}:    {"/audit/bulk", "/safety"},
}
