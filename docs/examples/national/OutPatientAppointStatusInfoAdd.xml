<?xml version="1.0" encoding="UTF-8"?>
<PRPA_IN410001UV ITSVersion="XML_1.0" xmlns="urn:hl7-org:v3">
 <id root="2.16.156.10011.2.5.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <creationTime value="20300107090000"/>
 <interactionId root="2.16.156.10011.2.5.1.2" extension="PRPA_IN410001UV"/>
 <processingCode code="P"/>
 <processingModeCode/>
 <acceptAckCode code="AL"/>
 <receiver typeCode="RCV">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="HOSPITAL"/></id></device>
 </receiver>
 <sender typeCode="SND">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="XIANGYI-01"/></id></device>
 </sender>
 <controlActProcess classCode="CACT" moodCode="EVN">
  <subject typeCode="SUBJ">
   <encounterAppointment>
    <id><item root="2.16.156.10011.2.5.1.21" extension="visit-1"/></id>
    <code/>
    <statusCode code="active"/>
    <effectiveTime><low value="20300114083000"/></effectiveTime>
    <subject>
     <patient classCode="PAT">
      <id><item root="2.16.156.10011.2.5.1.4" extension="p1"/></id>
      <patientPerson>
       <id><item root="2.16.156.10011.1.3" extension="990101195003071028"/></id>
       <name><item><part value="石大妹"/></item></name>
      </patientPerson>
     </patient>
    </subject>
    <reusableDevice>
     <time><low value="20300107090000"/></time>
     <assignedDevice classCode="ASSIGNED">
      <id><item root="2.16.156.10011.2.5.1.3" extension="XIANGYI-01"/></id>
      <code code="0" codeSystem="2.16.156.10011.2.5.1.22" codeSystemName="预约状态"><displayName value="预约成功"/></code>
     </assignedDevice>
    </reusableDevice>
    <performer typeCode="PRF">
     <time><low value="20300107090000"/></time>
     <assignedPerson classCode="ASSIGNED"><id><item root="2.16.156.10011.1.4" extension="d01"/></id></assignedPerson>
    </performer>
    <arrivedBy>
     <transportationIntent moodCode="INT">
      <id><item root="2.16.156.10011.2.5.1.20" extension="PB77"/></id>
      <code/>
      <effectiveTime><low value="20300114083000"/><high value="20300114084000"/></effectiveTime>
     </transportationIntent>
    </arrivedBy>
   </encounterAppointment>
  </subject>
 </controlActProcess>
</PRPA_IN410001UV>
