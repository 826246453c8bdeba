<?xml version="1.0" encoding="UTF-8"?>
<PRSC_IN030101UV ITSVersion="XML_1.0" xmlns="urn:hl7-org:v3">
 <id root="2.16.156.10011.2.5.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <creationTime value="20300107080000"/>
 <interactionId root="2.16.156.10011.2.5.1.2" extension="PRSC_IN030101UV"/>
 <processingCode code="P"/><processingModeCode/><acceptAckCode code="AL"/>
 <receiver typeCode="RCV"><device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="XIANGYI-01"/></id></device></receiver>
 <sender typeCode="SND"><device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="HOSPITAL"/></id></device></sender>
 <controlActProcess classCode="CACT" moodCode="EVN">
  <dataEnterer typeCode="ENT"><assignedPerson classCode="ASSIGNED">
   <id><item root="2.16.156.10011.1.4" extension="G01"/></id><assignedPerson classCode="PSN" determinerCode="INSTANCE"><name/></assignedPerson>
  </assignedPerson></dataEnterer>
  <subject typeCode="SUBJ"><schedule classCode="ACT" moodCode="SLOT"><resourceSlot classCode="ACT" moodCode="SLOT">
   <id><item root="2.16.156.10011.2.5.1.20" extension="PB77"/></id>
   <profession code="A03" codeSystem="2.16.156.10011.2.3.2.62" codeSystemName="科室"><displayName value="内科"/></profession>
   <totalNumber value="1"/>
   <deptId><item root="2.16.156.10011.1.26" extension="31"/></deptId>
   <code code="1" codeSystem="2.16.156.10011.2.5.1.19" codeSystemName="资源级别"><displayName value="普通号"/></code>
   <statusCode/><effectiveTime/><priorityCode/>
   <directTarget typeCode="DIR"><IdentifiedEntity classCode="IDENT">
    <id><item root="2.16.156.10011.1.4" extension="d01"/></id>
    <code code="1" codeSystem="2.16.156.10011.2.3.1.209" codeSystemName="职称"><displayName value="正高"/></code>
    <Person classCode="PSN" determinerCode="INSTANCE"><id><item root="2.16.156.10011.1.3" extension="990101195003070025"/></id><name/></Person>
   </IdentifiedEntity></directTarget>
   <timeFrame>
    <code code="1" codeSystem="2.16.156.10011.2.5.1.18" codeSystemName="时段"><displayName value="上午"/></code>
    <totalFrameNumber value="1"/>
    <effectiveTime><low value="20300114083000"/><high value="20300114084000"/></effectiveTime>
    <remainNumber value="1"/>
   </timeFrame>
  </resourceSlot></schedule></subject>
 </controlActProcess>
</PRSC_IN030101UV>
